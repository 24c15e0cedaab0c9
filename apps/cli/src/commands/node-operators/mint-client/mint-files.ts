import { AccountError, addressOfPrintable, type PublicAddress } from "@mobilecoin-ts/account";
import {
  ConsensusError,
  formatMintTransaction,
  type MintTransaction,
  mintTransactionHash,
  parseMintTransaction,
  parseSignature,
  parseTokensConfig,
  verifyGovernorsSignature,
} from "@mobilecoin-ts/consensus";
import { ed25519PublicKey, ed25519VerifyStrict, equalBytes } from "@mobilecoin-ts/crypto";
import { decodeText } from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError, userPath } from "@mobilecoin-ts/operations";
import { type OutputRule, writeOutput } from "../../../files/output-file.ts";

/** Reads and parses a file. Parse errors include the file name. @throws UserError; DocumentError */
export function parseFile<T>(path: string, parse: (text: string) => T): T {
  const text = readTextFile(path);
  try {
    return parse(text);
  } catch (cause) {
    if (!(cause instanceof ConsensusError)) throw cause;
    throw new UserError(`cannot parse ${path}`, { cause, advice: "correct the file" });
  }
}

export function readMintTransaction(path: string): MintTransaction {
  return parseFile(path, parseMintTransaction);
}

export function writeMintTransaction(path: string, transaction: MintTransaction, rule: OutputRule): void {
  writeOutput(path, formatMintTransaction(transaction), rule);
}

/** Returns the path that a signature argument refers to, or undefined for an inline signature in hex or PEM. */
export function signatureFile(text: string): string | undefined {
  const isValue = /^[0-9a-fA-F]{128}$/.test(text) || text.startsWith("-----BEGIN");
  return isValue ? undefined : userPath(text);
}

/** Reads a 64-byte signature, either inline or from a file. @throws UserError; DocumentError */
export function readSignature(text: string): Uint8Array {
  const file = signatureFile(text);
  return file === undefined ? parseSignature(text) : parseFile(file, parseSignature);
}

/**
 * Describes the transaction files that a command writes, so that the command can recognize the output of an earlier
 * run.
 */
export interface MintFileMaker {
  readonly kind: MintTransaction["kind"];
  /** The signatures that the new file will always contain. */
  readonly signatures: readonly Uint8Array[];
  /** The private keys that sign the new transaction. They may also have signed the output of an earlier run. */
  readonly signingKeys: readonly Uint8Array[];
  /** Whether the command can also produce unsigned transactions. */
  readonly unsigned: boolean;
}

/**
 * Returns whether a file was written by an earlier run of the command and can be replaced without losing a signature.
 */
export function isEarlierResult(content: Uint8Array, maker: MintFileMaker): boolean {
  const old = parseMintTransaction(decodeText(content));
  const { signature: signatures } = old.tx;
  if (old.kind !== maker.kind || (signatures.length === 0 && !maker.unsigned)) return false;
  const hash = mintTransactionHash(old);
  const publicKeys = maker.signingKeys.map((key) => ed25519PublicKey(key));
  return signatures.every(
    (signature) =>
      maker.signatures.some((existing) => equalBytes(existing, signature)) ||
      publicKeys.some((key) => ed25519VerifyStrict(key, hash, signature)),
  );
}

/** Returns whether the list of governors in a tokens file was signed with this key. */
export function isSignedBy(content: Uint8Array, signingKey: Uint8Array): boolean {
  const { governors, governorsSignature } = parseTokensConfig(decodeText(content));
  return (
    governorsSignature !== undefined &&
    verifyGovernorsSignature(governors, governorsSignature, ed25519PublicKey(signingKey))
  );
}

/** Parses the recipient's address code. @throws UserError */
export function readMintRecipient(code: string): PublicAddress {
  let address: PublicAddress | undefined;
  try {
    address = addressOfPrintable(code.trim());
  } catch (cause) {
    if (!(cause instanceof AccountError)) throw cause;
    throw new UserError("the recipient is not a valid address code", {
      cause,
      advice: "the code may have been truncated: copy it again",
    });
  }
  if (address === undefined) {
    throw new UserError("the recipient's code does not contain an address", {
      advice: "pass an address code",
    });
  }
  return address;
}
