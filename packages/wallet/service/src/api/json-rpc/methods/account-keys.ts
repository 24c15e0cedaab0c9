import { type PublicAddress, ViewAccountKey } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { GIFT_WARNINGS } from "@mobilecoin-ts/sdk/internal";
import type { AccountOptions, ImportedKeys, ServiceAccount, WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  address,
  bool,
  decimal,
  described,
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
import { FOG_INFO_DIFFERENCES, fogInfoOf, fogInfoParameter } from "./fog-info.ts";

/** Every account has subaddresses 0 and 1, as in full-service. */
const MIN_NEXT_SUBADDRESS = 2n;
/**
 * The maximum `next_subaddress_index` of an account import. The limit exists because an import derives every subaddress
 * below that index, and blocks other imports in the meantime.
 */
const MAX_NEXT_SUBADDRESS = 10_000_000n;

const creation = {
  name: take.optional(take.text).describe(about.newAccountName),
  requireSpendSubaddress: take
    .withDefault(take.bool, false)
    .describe(
      "Whether every payment must specify `spend_subaddress`. Such an account cannot create invoices. Default: false.",
    ),
};

const firstBlockIndex = take.optional(take.u64).describe(about.firstBlockIndex);

const subaddressIndexLimit = take
  .optional(take.u64)
  .describe(
    "A number above the highest index, to recover an account whose addresses you assigned by `subaddress_index`. The service tracks every subaddress below it. Use it instead of `next_subaddress_index`.",
  );

const importing = {
  ...creation,
  firstBlockIndex,
  subaddressIndexLimit,
  nextSubaddressIndex: take.optional(take.u64).describe(about.nextSubaddressIndex),
};

const deviceAccountIndex = take.converted(
  take.count,
  (index) => (index < 2 ** 31 ? index : undefined),
  `is not an integer in the range 0..${2 ** 31 - 1}`,
);

const withFog = {
  fogInfo: take
    .optional(fogInfoParameter)
    .describe(
      "The Fog service that the account's addresses name. A new account in a service without a ledger defaults to the network's. An import has no default, and needs the original settings.",
    ),
};

type Importing = Partial<ValuesOf<typeof importing & typeof withFog>>;

/** Returns the options of a new or imported account. @throws RpcError `InvalidParams` */
export function accountOptions({ fogInfo, nextSubaddressIndex: next, ...others }: Importing): AccountOptions {
  if (next !== undefined && next > MAX_NEXT_SUBADDRESS) {
    throw new RpcError(
      "InvalidParams",
      `next_subaddress_index must be at most ${MAX_NEXT_SUBADDRESS}, got ${next}`,
    );
  }
  const nextSubaddressIndex = next === undefined || next > MIN_NEXT_SUBADDRESS ? next : MIN_NEXT_SUBADDRESS;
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

const GIFT_WARNING_DESCRIPTION =
  "Explains which gift codes reveal the spend key to a holder of the view key.";

export const secretsWarning = described(
  omitIfUndefined(text),
  `${GIFT_WARNING_DESCRIPTION} Present only for a view-only account.`,
);

/** Returns the result of `export_account_secrets` in both API versions. */
export function exportSecrets(account: ServiceAccount) {
  const isViewOnly = account.secrets().accountKey === undefined;
  return { accountSecrets: account, warning: isViewOnly ? GIFT_WARNINGS.possible : undefined };
}

const importRequest = model(
  "ImportRequest",
  {
    method: described(text, "Always `import_view_only_account`."),
    params: described(
      object({
        viewPrivateKey: described(hex, "The account's private view key, in hex."),
        spendPublicKey: described(hex, "The account's public spend key, in hex."),
        name: described(text, about.accountName),
        firstBlockIndex: described(decimal, "The block at which the account's scan starts."),
        nextSubaddressIndex: described(decimal, "The index below which all addresses count as assigned."),
        subaddressIndexLimit: described(
          omitIfUndefined(decimal),
          "A number above all indices that callers have assigned. Absent if the service chooses the indices.",
        ),
        requireSpendSubaddress: described(bool, about.requireSpendSubaddress),
        fogEnabled: described(bool, "Whether the account's addresses name a Fog service."),
        defaultPublicAddress: described(address, "The account's main address, in Base58."),
      }),
      "The parameters of the import, which reveal the account's incoming payments.",
    ),
    jsonrpc: described(text, "Always `2.0`."),
    id: described(integer, "The JSON-RPC request id, which is always 1."),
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

const IMPORT_DIFFERENCES =
  "`next_subaddress_index` has a maximum. The same keys can be imported only once, whatever their Fog settings.";

export const accountKeyMethods = [
  method("create_account", "export", {
    accepts: [WHOLE_ACCOUNT],
    summary: "Creates an account with a new 24-word recovery phrase.",
    differences: [FOG_INFO_DIFFERENCES],
    params: { ...creation, ...withFog },
    result: { account: described(accountModel, about.account) },
    run: async ({ engine }, params) => ({ account: await engine.createAccount(accountOptions(params)) }),
  }),
  method("import_account", "export", {
    accepts: [WHOLE_ACCOUNT],
    ignores: EXPORTED_NAMES,
    summary: "Imports an account from its recovery phrase.",
    details: [
      "A service without a ledger requires `fog_info`, because the account's id, addresses and invoice ids depend on it. If you omit it, the error shows the network's settings. To keep addresses that have no Fog, use a ledger.",
      "With verified blocks, an import without `first_block_index` downloads the whole chain. With it, the import first waits for Fog view, and starts earlier if Fog names an earlier output. Fog can withhold one, so choose a block before the account's first payment. New invoices must also pass that block as `first_block_index`. The scan does not delay other accounts, but `/ready` waits for it.",
      "The service's startup time and memory grow with `subaddress_index_limit`. Repeating an assignment restores its `metadata`. A service that trusts Fog can track only 10,000 subaddresses of an account, so repeat the assignments instead if the limit would be higher.",
      "An imported account has no record of its payments. Until it has scanned up to the height that a quorum reports, a request with an idempotency key never has the outcome `unpaid`, and a failed payment is shown as pending. The service finds paid and cancelled keys only in the blocks that it scans, so import the account from its original first block. A transaction that another service submitted can still land after that scan.",
    ],
    differences: [IMPORT_DIFFERENCES, FOG_INFO_DIFFERENCES],
    params: {
      mnemonic: take.code.describe(about.mnemonic),
      ...importing,
      ...withFog,
    },
    result: { account: described(accountModel, about.account) },
    run: ({ engine }, { mnemonic, ...params }) => importKeys(engine, { mnemonic }, params),
  }),
  method("import_account_from_legacy_root_entropy", "export", {
    ignores: EXPORTED_NAMES,
    summary: "Imports a legacy account from its 32 bytes of root entropy.",
    details: ["The rules of `import_account` apply."],
    differences: [IMPORT_DIFFERENCES, FOG_INFO_DIFFERENCES],
    params: {
      entropy: take.bytes32.describe(about.rootEntropy),
      ...importing,
      ...withFog,
    },
    result: { account: described(accountModel, about.account) },
    run: ({ engine }, { entropy, ...params }) => importKeys(engine, { rootEntropy: entropy }, params),
  }),
  method("import_view_only_account", "export", {
    ignores: EXPORTED_NAMES,
    summary: "Imports a view-only account, whose spend key stays elsewhere.",
    details: [
      "The service scans every block for a view-only account, so the account needs no Fog, even on a service without a ledger.",
      "View keys cannot sign a Fog address, and Fog does not find payments to an unsigned one. For a view-only Fog account, the service therefore rejects `assign_address_for_account`, and rejects `get_address_for_account` and `create_payment_request` for any index but 0. Lists still show the unsigned addresses, so do not give those to payers. Hardware wallet accounts are exempt.",
    ],
    differences: [IMPORT_DIFFERENCES, "The id of a view-only Fog account derives from its Fog address."],
    params: {
      viewPrivateKey: key("a private key", Scalar.fromBytes).describe(
        "The account's 32-byte private view key, in hex.",
      ),
      spendPublicKey: key("a public key", Point.decode).describe(
        "The account's 32-byte public spend key, in hex.",
      ),
      ...importing,
      fogEnabled: take
        .withDefault(take.bool, false)
        .describe("Whether `default_public_address` is a Fog address. Default: false."),
      defaultPublicAddress: take
        .optional(take.address)
        .describe(
          "The account's main address, in Base58. It is required with Fog, because view keys cannot derive a Fog address.",
        ),
    },
    result: { account: described(accountModel, about.account) },
    run({ engine }, { viewPrivateKey, spendPublicKey, fogEnabled, defaultPublicAddress, ...params }) {
      const viewAccountKey = new ViewAccountKey(viewPrivateKey, spendPublicKey);
      return importKeys(engine, viewOnlyKeys(viewAccountKey, fogEnabled, defaultPublicAddress), params);
    },
  }),
  method("import_view_only_account_from_hardware_wallet", "export", {
    summary: "Imports an account of the connected Ledger device, which then signs its payments.",
    details: [
      "The method uses the first connected device. The account has `view_only` and `managed_by_hardware_wallet` set to true. See [hardware wallets](#hardware-wallets) for the methods that use the device.",
      "**`fog_info` exposes the spend key to the service's machine during the import.** To sign a Fog address, the device reveals the private view key of subaddress 0, which together with the account's view key determines the spend key. The service does not store that subaddress key.",
    ],
    differences: ["`account_index` and `since` are additions."],
    params: {
      ...creation,
      firstBlockIndex,
      subaddressIndexLimit,
      ...withFog,
      accountIndex: take
        .optional(deviceAccountIndex)
        .describe("The account's index on the device, below 2^31. Default: 0."),
      since: take
        .optional(take.code)
        .describe(
          "The time of the account's first payment: `new`, `all` or a month such as `2024-03`. Use it instead of `first_block_index`.",
        ),
    },
    result: { account: described(accountModel, about.account) },
    run: async ({ engine }, { accountIndex, since, ...params }) => ({
      account: await engine.importFromHardwareWallet({ ...accountOptions(params), accountIndex, since }),
    }),
  }),
  method("create_view_only_account_import_request", "export", {
    summary: "Returns the request that imports an account into another service as view-only.",
    differences: ["`warning` is an addition."],
    params: { accountId: take.code.describe(about.accountId) },
    result: {
      jsonRpcRequest: described(importRequest, "A complete request to send to the other service."),
      warning: described(text, GIFT_WARNING_DESCRIPTION),
    },
    run: ({ engine }, { accountId }) => ({
      jsonRpcRequest: engine.account(accountId),
      warning: GIFT_WARNINGS.possible,
    }),
  }),
  method("export_account_secrets", "export", {
    summary:
      "Returns the recovery phrase and private keys of an account, which give full control of its funds.",
    differences: ["`warning` is an addition."],
    params: { accountId: take.code.describe(about.accountId) },
    result: {
      accountSecrets: described(accountSecretsModel, about.accountSecrets),
      warning: secretsWarning,
    },
    run: ({ engine }, { accountId }) => exportSecrets(engine.account(accountId)),
  }),
];
