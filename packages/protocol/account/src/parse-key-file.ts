import { equalBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { CurveError, Scalar } from "@mobilecoin-ts/curve";
import { DocumentError, readJson, withoutBlanks } from "@mobilecoin-ts/documents";
import { AccountError } from "./error.ts";
import { accountKeyOfKeyFile, fogOf, type KeyFile, mnemonicKeyFile } from "./key-file.ts";
import { fieldOf, type KeyRecord, keyRecordShape } from "./key-record.ts";
import { mnemonicFromEntropy } from "./mnemonic.ts";
import { isNotAPhrase } from "./phrase.ts";
import type { AccountPrivateKeys } from "./slip10.ts";

export interface KeyFileOptions {
  /**
   * The index of the account to derive from the phrase. A file that specifies a different index, or has no phrase, is
   * rejected. Defaults to the index in the file, or to 0 if the file has none.
   */
  readonly accountIndex?: number | undefined;
}

/**
 * Parses an account from a key file in either format, from another wallet's export (full-service, its command line and
 * signer, or mobilecoind), or from a plain-text recovery phrase.
 *
 * @throws AccountError `Json` if the format is not recognized. For JSON input, the message includes the line and
 * column.
 * @throws AccountError `NoMnemonic` if the file has no secret, or `InvalidMnemonic` if its phrase is invalid.
 * @throws AccountError `AccountIndex` if the file is for a different account than the requested one.
 * @throws AccountError `Key` if the keys are invalid or do not match the phrase in the same file.
 */
export function parseKeyFile(text: string, options: KeyFileOptions = {}): KeyFile {
  const file = text.includes("{") ? readRecord(text, options) : readPlainSecret(text, options);
  const { accountIndex } = options;
  if (accountIndex !== undefined && file.kind !== "mnemonic") {
    throw accountIndexError(
      "the file has no recovery phrase to derive other accounts from; omit the account index",
    );
  }
  return file;
}

/** Matches an account index written next to a phrase, as in YAML or TOML. */
const ACCOUNT_INDEX = /account[ _-]?index["']?\s*[:=]\s*["']?(\d{1,9})(?!\d)/i;

function readPlainSecret(text: string, { accountIndex: wanted }: KeyFileOptions): KeyFile {
  const hex = withoutBlanks(text);
  if (hex === "") throw new AccountError("Json", "the file is empty");
  if (/^[0-9a-fA-F]{64}$/.test(hex)) return { kind: "rootEntropy", rootEntropy: hexToBytes(hex) };
  const fromFile = ACCOUNT_INDEX.exec(text)?.[1];
  try {
    return keyFileFromPhrase(text, fromFile === undefined ? undefined : Number(fromFile), wanted);
  } catch (error) {
    if (!isNotAPhrase(error)) throw error;
    throw new AccountError("Json", "the file is neither a JSON key file nor a recovery phrase");
  }
}

function readRecord(text: string, options: KeyFileOptions): KeyFile {
  let record: KeyRecord;
  try {
    record = readJson(text, keyRecordShape);
  } catch (error) {
    if (!(error instanceof DocumentError)) throw error;
    throw new AccountError("Json", error.message);
  }
  const fog = fogOf(
    fieldOf(record, "fogReportUrl") ?? fieldOf(record, "fogUrl") ?? "",
    fieldOf(record, "fogReportId") ?? "",
    fieldOf(record, "fogAuthoritySpki") ?? new Uint8Array(0),
  );
  const secret = secretOf(record, options);
  const file = fog === undefined ? secret : { ...secret, fog };
  requireSameKeys(file, privateKeysOf(record));
  return file;
}

/** Returns the key file for a phrase, using the stored account index or else the requested one. */
function keyFileFromPhrase(
  mnemonic: string,
  fromFile: number | undefined,
  wanted: number | undefined,
): KeyFile {
  if (fromFile !== undefined && wanted !== undefined && fromFile !== wanted) {
    throw accountIndexError(
      `the file is for account ${fromFile} of its phrase, but account ${wanted} was requested`,
    );
  }
  return mnemonicKeyFile({ mnemonic, accountIndex: fromFile ?? wanted ?? 0 });
}

/**
 * Returns the secret from which the account's keys are derived, or the keys themselves if the file has nothing else.
 */
function secretOf(record: KeyRecord, { accountIndex: wanted }: KeyFileOptions): KeyFile {
  const version = fieldOf(record, "keyDerivationVersion");
  if (version !== undefined && version !== 1 && version !== 2) {
    throw new AccountError("Json", `unsupported key derivation version ${version}: expected 1 or 2`);
  }
  const entropy = fieldOf(record, "entropy");
  const mnemonic =
    fieldOf(record, "mnemonic") ??
    (entropy !== undefined && version === 2 ? mnemonicFromEntropy(entropy) : undefined);
  if (mnemonic !== undefined) return keyFileFromPhrase(mnemonic, fieldOf(record, "accountIndex"), wanted);
  const rootEntropy = fieldOf(record, "rootEntropy") ?? entropy;
  if (rootEntropy !== undefined) return { kind: "rootEntropy", rootEntropy };
  const keys = privateKeysOf(record);
  if (keys !== undefined) return { kind: "privateKeys", keys };
  if (fieldOf(record, "viewPrivateKey") !== undefined) {
    throw new AccountError(
      "NoMnemonic",
      "the file is for a view-only account, which can see funds but cannot spend them",
    );
  }
  throw new AccountError(
    "NoMnemonic",
    "the file has no account secret: expected a recovery phrase, entropy or private keys",
  );
}

function privateKeysOf(record: KeyRecord): AccountPrivateKeys | undefined {
  const view = fieldOf(record, "viewPrivateKey");
  const spend = fieldOf(record, "spendPrivateKey");
  if (view === undefined || spend === undefined) return undefined;
  try {
    return { viewPrivateKey: Scalar.fromBytes(view), spendPrivateKey: Scalar.fromBytes(spend) };
  } catch (cause) {
    if (!(cause instanceof CurveError)) throw cause;
    throw new AccountError("Key", "invalid private key in key file: check for a missing or mistyped digit");
  }
}

function requireSameKeys(file: KeyFile, fromFile: AccountPrivateKeys | undefined): void {
  if (fromFile === undefined || file.kind === "privateKeys") return;
  const derivedKeys = accountKeyOfKeyFile(file);
  const isSame = (name: keyof AccountPrivateKeys) =>
    equalBytes(derivedKeys[name].toBytes(), fromFile[name].toBytes());
  if (isSame("viewPrivateKey") && isSame("spendPrivateKey")) return;
  throw new AccountError("Key", "the private keys in the file do not match its recovery phrase or entropy");
}

function accountIndexError(reason: string): AccountError {
  return new AccountError("AccountIndex", reason);
}
