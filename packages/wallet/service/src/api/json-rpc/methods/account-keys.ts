import { type PublicAddress, ViewAccountKey } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import type { AccountOptions, ImportedKeys, ServiceAccount, WalletEngine } from "../../../model/engine.ts";
import {
  address,
  bool,
  decimal,
  hex,
  integer,
  model,
  object,
  omitIfUndefined,
  text,
} from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { accountModel } from "../models/account.ts";
import { accountSecretsModel } from "../models/account-secrets.ts";
import { WHOLE_ACCOUNT } from "../models/whole-responses.ts";
import { known } from "../values/known.ts";
import type { Parameter, ValuesOf } from "../values/parameters.ts";
import * as take from "../values/parameters.ts";
import { hasSameKeys } from "./find-assigned.ts";
import { fogInfoOf, fogInfoParameter } from "./fog-info.ts";

/** Every account has subaddresses 0 and 1, as in full-service. */
const MIN_NEXT_SUBADDRESS = 2n;
/**
 * The maximum `next_subaddress_index` of an account import. The limit exists because an import derives every subaddress
 * below that index, and blocks other imports in the meantime.
 */
const MAX_NEXT_SUBADDRESS = 10_000_000n;

const creation = {
  name: take.optional(take.text),
  requireSpendSubaddress: take.withDefault(take.bool, false),
};

const firstBlockIndex = take.optional(take.u64);

const subaddressIndexLimit = take.optional(take.u64);

const importing = {
  ...creation,
  firstBlockIndex,
  subaddressIndexLimit,
  nextSubaddressIndex: take.optional(take.u64),
};

const deviceAccountIndex = take.converted(
  take.count,
  (index) => (index < 2 ** 31 ? index : undefined),
  `is not an integer in the range 0..${2 ** 31 - 1}`,
);

const withFog = { fogInfo: take.optional(fogInfoParameter) };

type Importing = Partial<ValuesOf<typeof importing & typeof withFog>>;

/** Returns the options of a new or imported account. @throws RpcError `InvalidParams` */
export function accountOptions({
  fogInfo,
  nextSubaddressIndex: next = 0n,
  ...others
}: Importing): AccountOptions {
  if (next > MAX_NEXT_SUBADDRESS) {
    throw new RpcError(
      "InvalidParams",
      `next_subaddress_index must be at most ${MAX_NEXT_SUBADDRESS}, got ${next}`,
    );
  }
  const nextSubaddressIndex = next > MIN_NEXT_SUBADDRESS ? next : MIN_NEXT_SUBADDRESS;
  return known({ ...others, nextSubaddressIndex, fog: fogInfo && fogInfoOf(fogInfo) });
}

/** Returns the keys of a view-only account. @throws RpcError `InvalidParams` if the address does not match them */
function viewOnlyKeys(
  viewAccountKey: ViewAccountKey,
  fogEnabled: boolean,
  address: PublicAddress | undefined,
): ImportedKeys {
  const invalid = (problem: string) => new RpcError("InvalidParams", `default_public_address ${problem}`);
  const hasFog = address !== undefined && address.fogReportUrl !== "";
  if (fogEnabled && (!hasFog || address.fogAuthoritySig.length === 0)) {
    throw invalid("must be the account's Fog address if fog_enabled is true");
  }
  if (hasFog && !fogEnabled) throw invalid("is a Fog address, so fog_enabled must be true");
  if (address !== undefined && !hasSameKeys(address, viewAccountKey.defaultSubaddress)) {
    throw invalid("is not the main address of view_private_key and spend_public_key");
  }
  return hasFog ? { viewAccountKey, mainAddress: address } : { viewAccountKey };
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
      subaddressIndexLimit: omitIfUndefined(decimal),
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
        subaddressIndexLimit: account.namedAddresses?.indexLimit,
        requireSpendSubaddress: account.requiresSpendSubaddress,
        fogEnabled: account.hasFog,
        defaultPublicAddress: account.mainAddress,
      },
      jsonrpc: "2.0",
      id: 1,
    };
  },
);

/** Callers import exported secrets unchanged. These include the account's id, which the keys determine. */
export const EXPORTED_NAMES = ["accountId"];

export const accountKeyMethods = [
  method("create_account", "export", {
    accepts: [WHOLE_ACCOUNT],
    summary: "Creates an account with a new 24-word recovery phrase.",
    params: { ...creation, ...withFog },
    result: { account: accountModel },
    run: async ({ engine }, params) => ({ account: await engine.createAccount(accountOptions(params)) }),
  }),
  method("import_account", "export", {
    accepts: [WHOLE_ACCOUNT],
    ignores: EXPORTED_NAMES,
    summary: "Imports an account from its recovery phrase.",
    params: { mnemonic: take.code, ...importing, ...withFog },
    result: { account: accountModel },
    run: ({ engine }, { mnemonic, ...params }) => importKeys(engine, { mnemonic }, params),
  }),
  method("import_account_from_legacy_root_entropy", "export", {
    ignores: EXPORTED_NAMES,
    summary: "Imports a legacy account from its 32 bytes of root entropy.",
    params: { entropy: take.bytes32, ...importing, ...withFog },
    result: { account: accountModel },
    run: ({ engine }, { entropy, ...params }) => importKeys(engine, { rootEntropy: entropy }, params),
  }),
  method("import_view_only_account", "export", {
    ignores: EXPORTED_NAMES,
    summary: "Imports a view-only account, whose spend key stays elsewhere.",
    params: {
      viewPrivateKey: key("a private key", Scalar.fromBytes),
      spendPublicKey: key("a public key", Point.decode),
      ...importing,
      fogEnabled: take.withDefault(take.bool, false),
      defaultPublicAddress: take.optional(take.address),
    },
    result: { account: accountModel },
    run({ engine }, { viewPrivateKey, spendPublicKey, fogEnabled, defaultPublicAddress, ...params }) {
      const viewAccountKey = new ViewAccountKey(viewPrivateKey, spendPublicKey);
      return importKeys(engine, viewOnlyKeys(viewAccountKey, fogEnabled, defaultPublicAddress), params);
    },
  }),
  method("import_view_only_account_from_hardware_wallet", "export", {
    summary: "Imports an account of the connected Ledger device, which then signs its payments.",
    params: {
      ...creation,
      firstBlockIndex,
      subaddressIndexLimit,
      ...withFog,
      accountIndex: take.optional(deviceAccountIndex),
      since: take.optional(take.code),
    },
    result: { account: accountModel },
    run: async ({ engine }, { accountIndex, since, ...params }) => ({
      account: await engine.importFromHardwareWallet({ ...accountOptions(params), accountIndex, since }),
    }),
  }),
  method("create_view_only_account_import_request", "export", {
    summary: "Returns the request that imports an account into another service as view-only.",
    params: { accountId: take.code },
    result: { jsonRpcRequest: importRequest },
    run: ({ engine }, { accountId }) => ({ jsonRpcRequest: engine.account(accountId) }),
  }),
  method("export_account_secrets", "export", {
    summary:
      "Returns the recovery phrase and private keys of an account, which give full control of its funds.",
    params: { accountId: take.code },
    result: { accountSecrets: accountSecretsModel },
    run: ({ engine }, { accountId }) => ({ accountSecrets: engine.account(accountId) }),
  }),
];
