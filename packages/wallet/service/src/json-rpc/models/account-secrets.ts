import {
  type AccountKey,
  mnemonicEntropy,
  mnemonicFromEntropy,
  type ViewAccountKey,
} from "@mobilecoin-ts/account";
import { base64 } from "@scure/base";
import { z } from "zod";
import type { AccountSecrets, ServiceAccount } from "../../engine/engine.ts";
import { bool, decimal, hex, model, nullable, serialized, text, wrappedHex } from "../values/results.ts";

/**
 * Serializes a recovery phrase in standard form. The phrase is stored as it was typed, and other wallets may not accept
 * that form.
 */
export const recoveryPhrase = serialized(z.string(), (phrase: string) =>
  mnemonicFromEntropy(mnemonicEntropy(phrase)),
);

const accountKeyModel = model(
  "AccountKey",
  {
    viewPrivateKey: wrappedHex,
    spendPrivateKey: wrappedHex,
    fogReportUrl: text,
    fogReportId: text,
    fogAuthoritySpki: text,
  },
  ({ viewPrivateKey, spendPrivateKey, fog }: AccountKey) => ({
    viewPrivateKey: viewPrivateKey.toBytes(),
    spendPrivateKey: spendPrivateKey.toBytes(),
    fogReportUrl: fog?.reportUrl ?? "",
    fogReportId: fog?.reportId ?? "",
    fogAuthoritySpki: base64.encode(fog?.authoritySpki ?? new Uint8Array(0)),
  }),
);

export const viewAccountKeyModel = model(
  "ViewAccountKey",
  { object: text, viewPrivateKey: wrappedHex, spendPublicKey: wrappedHex },
  ({ viewPrivateKey, spendPublicKey }: ViewAccountKey) => ({
    object: "view_account_key",
    viewPrivateKey: viewPrivateKey.toBytes(),
    spendPublicKey: spendPublicKey.encode(),
  }),
);

/** The secrets with which anyone can spend from the account, or view it if it is view-only. */
export const accountSecretsModel = model(
  "AccountSecrets",
  {
    accountId: text,
    name: text,
    entropy: nullable(hex),
    mnemonic: nullable(recoveryPhrase),
    keyDerivationVersion: decimal,
    accountKey: nullable(accountKeyModel),
    viewAccountKey: nullable(viewAccountKeyModel),
    requireSpendSubaddress: bool,
  },
  ({ account, secrets }: { readonly account: ServiceAccount; readonly secrets: AccountSecrets }) => ({
    accountId: account.id,
    name: secrets.name,
    entropy: secrets.rootEntropy,
    mnemonic: secrets.mnemonic,
    keyDerivationVersion: account.keyDerivationVersion,
    accountKey: secrets.accountKey,
    viewAccountKey: secrets.accountKey === undefined ? secrets.viewAccountKey : undefined,
    requireSpendSubaddress: account.requiresSpendSubaddress,
  }),
);
