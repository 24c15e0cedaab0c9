import type { AccountOptions } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import { constant, described, hex, model, omitIfUndefined, text } from "../../shared/values/results.ts";
import { method } from "../method.ts";
import { accountOptions, EXPORTED_NAMES, exportSecrets, secretsWarning } from "../methods/account-keys.ts";
import {
  describeKey,
  describeSecrets,
  keyFields,
  secretFields,
  viewAccountKeyModel,
} from "../models/account-secrets.ts";
import type { ValuesOf } from "../values/parameters.ts";
import * as take from "../values/parameters.ts";
import { accountV1Model } from "./models-v1.ts";

const createParameters = {
  name: take.optional(take.text).describe(about.newAccountName),
  fogReportUrl: take.withDefault(take.code, "").describe(about.fogReportUrl),
  // This parameter is deprecated in full-service, which accepts and ignores it. Honoring it would produce different
  // addresses.
  fogReportId: take.optional(take.code).describe("Ignored, as in full-service."),
  fogAuthoritySpki: take.withDefault(take.text, "").describe(about.fogAuthority),
};

const importParameters = {
  ...createParameters,
  firstBlockIndex: take.optional(take.u64).describe(about.firstBlockIndex),
  nextSubaddressIndex: take.optional(take.u64).describe(about.nextSubaddressIndex),
};

function optionsOf({
  fogReportUrl: reportUrl,
  fogReportId: _ignored,
  fogAuthoritySpki: authoritySpki,
  ...params
}: ValuesOf<typeof createParameters>): AccountOptions {
  return accountOptions({ ...params, fogInfo: { reportUrl, reportId: undefined, authoritySpki } });
}

const accountKeyModel = model(
  "AccountKeyV1",
  {
    object: constant(text, "account_key"),
    ...keyFields,
    fogAuthoritySpki: described(
      hex,
      "The Fog authority's public key, as a DER SubjectPublicKeyInfo in hex. It is empty without Fog.",
    ),
  },
  describeKey,
);

const accountSecretsModel = model(
  "AccountSecretsV1",
  {
    object: constant(text, "account_secrets"),
    ...secretFields,
    accountKey: described(omitIfUndefined(accountKeyModel), about.accountKey),
    viewAccountKey: described(omitIfUndefined(viewAccountKeyModel), about.viewAccountKey),
  },
  describeSecrets,
);

export const accountKeyMethodsV1 = [
  method("create_account", "export", {
    summary: "Creates an account with a new recovery phrase.",
    params: createParameters,
    result: { account: described(accountV1Model, about.account) },
    run: async ({ engine }, params) => ({ account: await engine.createAccount(optionsOf(params)) }),
  }),
  method("import_account", "export", {
    ignores: EXPORTED_NAMES,
    summary: "Imports an account from its recovery phrase.",
    params: { mnemonic: take.code.describe(about.mnemonic), ...importParameters },
    result: { account: described(accountV1Model, about.account) },
    run: async ({ engine }, { mnemonic, ...params }) => ({
      account: await engine.importAccount({ mnemonic }, optionsOf(params)),
    }),
  }),
  method("import_account_from_legacy_root_entropy", "export", {
    ignores: EXPORTED_NAMES,
    summary: "Imports a legacy account from its 32 bytes of root entropy.",
    params: { entropy: take.bytes32.describe(about.rootEntropy), ...importParameters },
    result: { account: described(accountV1Model, about.account) },
    run: async ({ engine }, { entropy, ...params }) => ({
      account: await engine.importAccount({ rootEntropy: entropy }, optionsOf(params)),
    }),
  }),
  method("export_account_secrets", "export", {
    summary: "Returns an account's recovery phrase and private keys, which give full control of its funds.",
    params: { accountId: take.code.describe(about.accountId) },
    result: { accountSecrets: described(accountSecretsModel, about.accountSecrets), warning: secretsWarning },
    run: ({ engine }, { accountId }) => exportSecrets(engine.account(accountId)),
  }),
];
