import { ViewAccountKey } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { base64 } from "@scure/base";
import type { AccountOptions, ImportedKeys, ServiceAccount, WalletEngine } from "../../engine/engine.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { accountModel } from "../models/account.ts";
import { accountSecretsModel } from "../models/account-secrets.ts";
import { known } from "../values/known.ts";
import type { Parameter, ValuesOf } from "../values/parameters.ts";
import * as take from "../values/parameters.ts";
import { address, bool, decimal, hex, integer, model, object, text } from "../values/results.ts";

/** As the Fog of an account is described to it: empty texts stand for none. */
const fogInfo = take.object({
  reportUrl: take.code,
  reportId: take.optional(take.code),
  authoritySpki: take.text,
});

const creation = {
  name: take.optional(take.text),
  requireSpendSubaddress: take.withDefault(take.bool, false),
};

const firstBlockIndex = take.optional(take.u64);

const importing = { ...creation, firstBlockIndex, nextSubaddressIndex: take.optional(take.u64) };

const withFog = { fogInfo: take.optional(fogInfo) };

type Importing = Partial<ValuesOf<typeof importing & typeof withFog>>;

/** Returns the options of a new or imported account. */
export function accountOptions({ fogInfo: fog, ...others }: Importing): AccountOptions {
  const options = known(others);
  if (fog === undefined || fog.reportUrl === "") return options;
  const { reportUrl, reportId = "", authoritySpki } = fog;
  return { ...options, fog: { reportUrl, reportId, authoritySpki: base64.decode(authoritySpki) } };
}

const importKeys = async (engine: WalletEngine, keys: ImportedKeys, importing: Importing) => ({
  account: await engine.importAccount(keys, accountOptions(importing)),
});

/** Returns the schema of a 32-byte key that `decode` accepts. */
function key<T>(wanted: string, decode: (bytes: Uint8Array) => T): Parameter<T> {
  return take.converted(
    take.bytes32,
    (bytes) => {
      try {
        return decode(bytes);
      } catch {
        return undefined;
      }
    },
    `is not ${wanted}`,
  );
}

const importRequest = model(
  "ImportRequest",
  {
    method: text,
    params: object({
      viewPrivateKey: hex,
      spendPublicKey: hex,
      name: text,
      firstBlockIndex: decimal,
      nextSubaddressIndex: decimal,
      requireSpendSubaddress: bool,
      fogEnabled: bool,
      defaultPublicAddress: address,
    }),
    jsonrpc: text,
    id: integer,
  },
  (account: ServiceAccount) => {
    const { viewPrivateKey, spendPublicKey } = account.secrets().viewAccountKey;
    return {
      method: "import_view_only_account",
      params: {
        viewPrivateKey: viewPrivateKey.toBytes(),
        spendPublicKey: spendPublicKey.encode(),
        name: account.name,
        firstBlockIndex: account.firstBlockIndex,
        nextSubaddressIndex: account.nextSubaddressIndex,
        requireSpendSubaddress: account.requiresSpendSubaddress,
        fogEnabled: account.hasFog,
        defaultPublicAddress: account.mainAddress,
      },
      jsonrpc: "2.0",
      id: 1,
    };
  },
);

export const accountKeyMethods = [
  method("create_account", {
    summary: "Makes an account of 24 new words.",
    params: { ...creation, ...withFog },
    result: { account: accountModel },
    run: async ({ engine }, params) => ({ account: await engine.createAccount(accountOptions(params)) }),
  }),
  method("import_account", {
    summary: "Takes an account by its words.",
    params: { mnemonic: take.code, ...importing, ...withFog },
    result: { account: accountModel },
    run: ({ engine }, { mnemonic, ...params }) => importKeys(engine, { mnemonic }, params),
  }),
  method("import_account_from_legacy_root_entropy", {
    summary: "Takes an account by the 32 bytes that old accounts were made from.",
    params: { entropy: take.bytes32, ...importing, ...withFog },
    result: { account: accountModel },
    run: ({ engine }, { entropy, ...params }) => importKeys(engine, { rootEntropy: entropy }, params),
  }),
  method("import_view_only_account", {
    summary: "Watches an account whose spend key stays elsewhere.",
    params: {
      viewPrivateKey: key("a private key", Scalar.fromBytes),
      spendPublicKey: key("a public key", Point.decode),
      ...importing,
      fogEnabled: take.withDefault(take.bool, false),
      defaultPublicAddress: take.optional(take.address),
    },
    result: { account: accountModel },
    run({ engine }, { viewPrivateKey, spendPublicKey, fogEnabled, defaultPublicAddress, ...params }) {
      if (fogEnabled && defaultPublicAddress === undefined) {
        throw new RpcError(
          "InvalidParams",
          "default_public_address is missing, which an account with Fog needs",
        );
      }
      const viewAccountKey = new ViewAccountKey(viewPrivateKey, spendPublicKey);
      const mainAddress = fogEnabled ? defaultPublicAddress : undefined;
      const keys = mainAddress === undefined ? { viewAccountKey } : { viewAccountKey, mainAddress };
      return importKeys(engine, keys, params);
    },
  }),
  method("import_view_only_account_from_hardware_wallet", {
    summary:
      "Refuses: no device is connected to the service. import_view_only_account takes the keys that a device tells.",
    params: { ...creation, firstBlockIndex, ...withFog },
    result: { account: accountModel },
    run() {
      throw new RpcError(
        "Unavailable",
        "no hardware wallet is connected to this service; read the view keys from it, and import them with import_view_only_account",
      );
    },
  }),
  method("create_view_only_account_import_request", {
    summary: "Writes the request by which another service watches an account.",
    params: { accountId: take.code },
    result: { jsonRpcRequest: importRequest },
    run: ({ engine }, { accountId }) => ({ jsonRpcRequest: engine.account(accountId) }),
  }),
  method("export_account_secrets", {
    summary: "Tells the words and private keys of an account: whoever has them has its money.",
    params: { accountId: take.code },
    result: { accountSecrets: accountSecretsModel },
    run({ engine }, { accountId }) {
      const account = engine.account(accountId);
      return { accountSecrets: { account, secrets: account.secrets() } };
    },
  }),
];
