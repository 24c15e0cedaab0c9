import { bytesToHex } from "@mobilecoin-ts/crypto";
import { AccountKey, type FogInfo } from "./account-key.ts";
import { AccountError } from "./error.ts";
import { mnemonicEntropy, normalizeMnemonic } from "./mnemonic.ts";
import type { AccountPrivateKeys } from "./slip10.ts";

/** A key file that holds an account's recovery phrase. */
export interface MnemonicKeyFile {
  readonly kind: "mnemonic";
  readonly mnemonic: string;
  /** The account index (u32). */
  readonly accountIndex: number;
  readonly fog?: FogInfo;
}

/** A key file in the legacy format that predates mnemonics. */
export interface RootEntropyKeyFile {
  readonly kind: "rootEntropy";
  /** 32 bytes. */
  readonly rootEntropy: Uint8Array;
  readonly fog?: FogInfo;
}

/** A key file that holds only an account's private keys, without the secret from which they were derived. */
export interface PrivateKeysKeyFile {
  readonly kind: "privateKeys";
  readonly keys: AccountPrivateKeys;
  readonly fog?: FogInfo;
}

/**
 * The contents of a `<name>.json` key file.
 *
 * @see 01 section 2.12.4
 */
export type KeyFile = MnemonicKeyFile | RootEntropyKeyFile | PrivateKeysKeyFile;

/** Returns the account key for a key file. */
export function accountKeyOfKeyFile(file: KeyFile): AccountKey {
  switch (file.kind) {
    case "mnemonic":
      return AccountKey.fromMnemonic(file.mnemonic, file.accountIndex, file.fog);
    case "rootEntropy":
      return AccountKey.fromRootEntropy(file.rootEntropy, file.fog);
    case "privateKeys":
      return new AccountKey(file.keys, file.fog);
  }
}

/**
 * Serializes a key file as JSON, with byte arrays as arrays of numbers. Throws `MissingFogDetails` if only one of the
 * Fog URL and the authority key is set, and `InvalidMnemonic` if the phrase is invalid.
 */
export function formatKeyFile(file: KeyFile): string {
  const fog = checkedFog(file.fog);
  if (file.kind === "privateKeys") {
    return JSON.stringify({
      view_private_key: bytesToHex(file.keys.viewPrivateKey.toBytes()),
      spend_private_key: bytesToHex(file.keys.spendPrivateKey.toBytes()),
      fog_report_url: fog?.reportUrl ?? "",
      fog_report_id: fog?.reportId ?? "",
      fog_authority_spki: [...(fog?.authoritySpki ?? [])],
    });
  }
  if (file.kind === "rootEntropy") {
    return JSON.stringify({
      root_entropy: [...file.rootEntropy],
      fog_url: fog?.reportUrl ?? "",
      fog_report_id: fog?.reportId ?? "",
      fog_authority_spki: [...(fog?.authoritySpki ?? [])],
    });
  }
  mnemonicEntropy(file.mnemonic);
  return JSON.stringify({
    mnemonic: normalizeMnemonic(file.mnemonic),
    account_index: file.accountIndex,
    fog_report_url: fog === undefined ? null : fog.reportUrl,
    fog_report_id: fog === undefined ? null : fog.reportId,
    fog_authority_spki: fog === undefined ? null : [...fog.authoritySpki],
  });
}

/** An unvalidated mnemonic record. Any field may be missing. */
export interface MnemonicRecord {
  readonly mnemonic: string | undefined;
  readonly accountIndex: number | undefined;
  readonly fogReportUrl?: string | undefined;
  readonly fogReportId?: string | undefined;
  readonly fogAuthoritySpki?: Uint8Array | undefined;
}

/**
 * Validates a mnemonic record and returns it as a key file. Throws `NoMnemonic`, `InvalidMnemonic` or `NoAccountIndex`,
 * checked in that order.
 */
export function mnemonicKeyFile(record: MnemonicRecord): MnemonicKeyFile {
  if (record.mnemonic === undefined) throw new AccountError("NoMnemonic", "the key file has no mnemonic");
  mnemonicEntropy(record.mnemonic);
  if (record.accountIndex === undefined) {
    throw new AccountError("NoAccountIndex", "the key file has no account index");
  }
  const file: MnemonicKeyFile = {
    kind: "mnemonic",
    mnemonic: normalizeMnemonic(record.mnemonic),
    accountIndex: record.accountIndex,
  };
  const fog = fogOf(
    record.fogReportUrl ?? "",
    record.fogReportId ?? "",
    record.fogAuthoritySpki ?? new Uint8Array(0),
  );
  return fog === undefined ? file : { ...file, fog };
}

/** Returns the Fog settings unchanged, or undefined if all of them are empty. */
export function fogOf(reportUrl: string, reportId: string, authoritySpki: Uint8Array): FogInfo | undefined {
  if (reportUrl === "" && reportId === "" && authoritySpki.length === 0) return undefined;
  return { reportUrl, reportId, authoritySpki };
}

/**
 * Returns the Fog settings to write, or undefined if there are none. Throws `MissingFogDetails` if only one of the URL
 * and the authority key is set.
 */
export function checkedFog(fog: FogInfo | undefined): FogInfo | undefined {
  if (fog === undefined) return undefined;
  const hasUrl = fog.reportUrl !== "";
  const hasAuthority = fog.authoritySpki.length > 0;
  if (hasUrl !== hasAuthority) {
    throw new AccountError(
      "MissingFogDetails",
      "incomplete Fog settings: specify both the report URL and the authority key, or neither",
    );
  }
  return hasUrl ? fog : undefined;
}
