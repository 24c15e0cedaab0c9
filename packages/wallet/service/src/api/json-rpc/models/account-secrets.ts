import {
  type AccountKey,
  mnemonicEntropy,
  mnemonicFromEntropy,
  type ViewAccountKey,
} from "@mobilecoin-ts/account";
import { base64 } from "@scure/base";
import { z } from "zod";
import type { ServiceAccount } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  bool,
  constant,
  decimal,
  described,
  hex,
  model,
  nullable,
  serialized,
  text,
  wrappedHex,
} from "../../shared/values/results.ts";

/**
 * Serializes a recovery phrase in normalized form. The phrase is stored exactly as it was typed, and other wallets may
 * not accept it without normalization.
 */
const recoveryPhrase = serialized(z.string(), (phrase: string) =>
  mnemonicFromEntropy(mnemonicEntropy(phrase)),
);

/** The members of an account key that both API versions encode in the same way. */
export const keyFields = {
  viewPrivateKey: described(wrappedHex, about.wrappedViewKey),
  spendPrivateKey: described(
    wrappedHex,
    "The private key that spends the account's funds, as 32 bytes in hex after the protobuf prefix `0a20`.",
  ),
  fogReportUrl: described(text, about.fogReportUrl),
  fogReportId: described(text, about.fogReportId),
};

export const describeKey = ({ viewPrivateKey, spendPrivateKey, fog }: AccountKey) => ({
  viewPrivateKey: viewPrivateKey.toBytes(),
  spendPrivateKey: spendPrivateKey.toBytes(),
  fogReportUrl: fog?.reportUrl ?? "",
  fogReportId: fog?.reportId ?? "",
  fogAuthoritySpki: fog?.authoritySpki ?? new Uint8Array(0),
});

const fogAuthoritySpki = described(
  serialized(z.string(), (bytes: Uint8Array) => base64.encode(bytes)),
  about.fogAuthority,
);
const accountKeyModel = model("AccountKey", { ...keyFields, fogAuthoritySpki }, describeKey);

export const viewAccountKeyModel = model(
  "ViewAccountKey",
  {
    object: constant(text, "view_account_key"),
    viewPrivateKey: described(wrappedHex, about.wrappedViewKey),
    spendPublicKey: described(
      wrappedHex,
      "The account's public spend key, as 32 bytes in hex after the protobuf prefix `0a20`.",
    ),
  },
  ({ viewPrivateKey, spendPublicKey }: ViewAccountKey) => ({
    viewPrivateKey: viewPrivateKey.toBytes(),
    spendPublicKey: spendPublicKey.encode(),
  }),
);

/** The members of an account's secrets that both API versions have. */
export const secretFields = {
  accountId: described(text, about.accountId),
  name: described(text, about.accountName),
  entropy: described(
    nullable(hex),
    "The 32 bytes of root entropy in hex, or null unless the keys derive from them.",
  ),
  mnemonic: described(
    nullable(recoveryPhrase),
    "The normalized recovery phrase, or null unless the keys derive from one.",
  ),
  keyDerivationVersion: described(decimal, about.keyDerivationVersion),
};

export function describeSecrets(account: ServiceAccount) {
  const { name, rootEntropy, mnemonic, accountKey, viewAccountKey } = account.secrets();
  return {
    accountId: account.id,
    name,
    entropy: rootEntropy,
    mnemonic,
    keyDerivationVersion: account.keyDerivationVersion,
    accountKey,
    viewAccountKey: accountKey === undefined ? viewAccountKey : undefined,
    requireSpendSubaddress: account.requiresSpendSubaddress,
  };
}

/**
 * The serializer for an account's secrets. Anyone who has them can spend from the account or, for a view-only account,
 * view its activity.
 */
export const accountSecretsModel = model(
  "AccountSecrets",
  {
    ...secretFields,
    accountKey: described(nullable(accountKeyModel), about.accountKey),
    viewAccountKey: described(nullable(viewAccountKeyModel), about.viewAccountKey),
    requireSpendSubaddress: described(bool, about.requireSpendSubaddress),
  },
  describeSecrets,
);
