import { type AccountKey, type FogInfo, shortAddressHash } from "@mobilecoin-ts/account";
import { aesGcm, blake2b256, compareBytes, concat, hkdfSha512 } from "@mobilecoin-ts/crypto";
import { Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { txOutRecordCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, message, WireError } from "@mobilecoin-ts/wire";
import { FogError } from "../error.ts";
import { blockRangeCodec, kexRngPublicKeyCodec } from "../view-messages.ts";
import type { Spending } from "./ledger-client.ts";
import type { OpenedTxOut, RecordedTxOut } from "./received-tx-outs.ts";
import type { KnownInvocation, SearchState } from "./tx-out-search.ts";

/** The persisted state of an account. It contains no keys. */
export interface StoredAccount {
  readonly search: SearchState;
  readonly txOuts: readonly RecordedTxOut[];
  /** The subaddresses of pruned and adopted outputs. */
  readonly paid: readonly bigint[];
  readonly recoveredBlockCount: bigint;
  /** The size class of the last key image query. */
  readonly sizeClass: number;
  /** The snapshot's block count, or 0 if the snapshot is incomplete. It is undefined in state from releases before 0.4. */
  readonly blockCount: bigint | undefined;
}

interface DecodedAccount extends StoredAccount {
  /** Whether `search` comes from the account's current Fog provider. It is not valid for any other. */
  readonly provider: "same" | "other" | "none";
}

interface Envelope extends StoredAccount {
  readonly version: number;
  /**
   * `OpenedTxOuts`, encrypted under the view key: a 12-byte nonce followed by AES-256-GCM ciphertext. It is optional
   * because early version 1 state lacks it.
   */
  readonly opened: Uint8Array;
  /** The 16-byte short hash of the default address without Fog, which identifies the owner. */
  readonly addressHash: Uint8Array;
  /** The 32-byte hash of the account's Fog provider. It is empty in state from release 0.2. */
  readonly providerHash: Uint8Array;
}

/** The format version. It changes only if older clients cannot read the new format. */
const VERSION = 1;

const NONCE_LENGTH = 12;
const NO_BYTES = new Uint8Array(0);

const userCodec: Codec<KnownInvocation["users"][number]> = message("User", {
  subaddressIndex: f.uint64(1),
  index: f.uint64(2),
  blockIndex: f.uint64(3),
  isOver: f.bool(4),
});

const invocationCodec: Codec<KnownInvocation> = message("Invocation", {
  invocationId: f.uint64(1),
  egressKey: f.message(2, kexRngPublicKeyCodec),
  startBlock: f.uint64(3),
  lastBlock: f.uint64(4, { optional: true }),
  users: f.repeated(5, userCodec),
});

const searchCodec: Codec<SearchState> = message("Search", {
  subaddresses: f.packedUint64(1),
  lastEventId: f.uint64(2),
  blockCount: f.uint64(3),
  missedBlocks: f.repeated(4, blockRangeCodec),
  invocations: f.repeated(5, invocationCodec),
  recordGaps: f.repeated(6, blockRangeCodec),
  followed: f.message(7, blockRangeCodec, { optional: true }),
});

const spendingCodec: Codec<Spending> = message("Spending", {
  blockIndex: f.uint64(1),
  time: f.uint64(2, { optional: true }),
});

const txOutCodec: Codec<Omit<RecordedTxOut, "opened">> = message("RecordedTxOut", {
  record: f.message(1, txOutRecordCodec),
  unspentBefore: f.uint64(2),
  spent: f.message(3, spendingCodec, { optional: true }),
});

const envelopeCodec: Codec<Envelope> = message("StoredAccount", {
  version: f.uint32(1),
  addressHash: f.bytes(2),
  search: f.message(3, searchCodec),
  txOuts: f.repeated(4, txOutCodec),
  opened: f.bytes(5),
  paid: f.packedUint64(6),
  recoveredBlockCount: f.uint64(7),
  providerHash: f.bytes(8),
  sizeClass: f.uint32(9),
  blockCount: f.uint64(10, { optional: true }),
});

const providerCodec: Codec<FogInfo> = message("Provider", {
  reportUrl: f.string(1),
  reportId: f.string(2),
  authoritySpki: f.bytes(3),
});

/** The opened outputs, in the same order as the records. */
interface OpenedTxOuts {
  readonly txOuts: readonly StoredOpening[];
}

interface StoredOpening extends Omit<OpenedTxOut, "blinding"> {
  readonly blinding: Uint8Array;
}

const openedCodec: Codec<OpenedTxOuts> = message("OpenedTxOuts", {
  txOuts: f.repeated(
    1,
    message<StoredOpening>("OpenedTxOut", {
      value: f.uint64(1),
      tokenId: f.uint64(2),
      blinding: f.bytes(3),
      sharedSecret: f.bytes(4),
      commitment: f.bytes(5),
      spendPublicKey: f.bytes(6),
      keyImage: f.bytes(7),
    }),
  ),
});

const versionCodec = message<Pick<Envelope, "version">>("StoredAccount", { version: f.uint32(1) });

/**
 * Serializes an account's state. The result reveals which outputs the account received and spent, though not their
 * amounts, so store it securely.
 */
export function encodeStoredAccount(account: AccountKey, stored: StoredAccount): Uint8Array {
  return envelopeCodec.encode({
    ...stored,
    version: VERSION,
    addressHash: addressHashOf(account),
    providerHash: providerHashOf(account.fog),
    opened: seal(account, stored.txOuts),
  });
}

/** Encrypts the opened outputs, which are slow to recompute, under a key derived from the view key. */
function seal(account: AccountKey, txOuts: readonly RecordedTxOut[]): Uint8Array {
  const openings = txOuts.flatMap(({ opened }) => opened ?? []);
  if (openings.length !== txOuts.length || txOuts.length === 0) return NO_BYTES;
  const plaintext = openedCodec.encode({
    txOuts: openings.map((opened) => ({ ...opened, blinding: opened.blinding.toBytes() })),
  });
  const nonce = systemRandom(NONCE_LENGTH);
  return concat(nonce, aesGcm.encrypt(openingKeyOf(account), nonce, NO_BYTES, plaintext));
}

/** Decrypts the opened outputs. Returns an empty list if they are missing or invalid, so that they are recomputed. */
function unseal(account: AccountKey, sealed: Uint8Array, count: number): readonly OpenedTxOut[] {
  if (sealed.length === 0) return [];
  try {
    const nonce = sealed.slice(0, NONCE_LENGTH);
    const key = openingKeyOf(account);
    const { txOuts } = openedCodec.decode(aesGcm.decrypt(key, nonce, NO_BYTES, sealed.slice(NONCE_LENGTH)));
    if (txOuts.length !== count) return [];
    return txOuts.map((opened) => ({ ...opened, blinding: Scalar.fromBytes(opened.blinding) }));
  } catch {
    return [];
  }
}

function openingKeyOf({ viewPrivateKey }: AccountKey): Uint8Array {
  return hkdfSha512({ salt: "mobilecoin-ts opened outputs", key: viewPrivateKey.toBytes(), length: 32 });
}

/** @throws FogError `StoredState` */
export function decodeStoredAccount(account: AccountKey, bytes: Uint8Array): DecodedAccount {
  const rejection = (reason: string, cause?: unknown) =>
    new FogError("StoredState", `the stored account state cannot be used: ${reason}`, cause);
  try {
    const { version } = versionCodec.decode(bytes);
    if (version !== VERSION)
      throw rejection(`it has format ${version}, but this version supports format ${VERSION}`);
    const { addressHash, providerHash, txOuts, opened, ...rest } = envelopeCodec.decode(bytes);
    if (compareBytes(addressHash, addressHashOf(account)) !== 0)
      throw rejection("it belongs to another account");
    const openings = unseal(account, opened, txOuts.length);
    return {
      ...rest,
      provider: compareProvider(providerHash, account),
      txOuts: txOuts.map((txOut, i) => ({ ...txOut, opened: openings[i] })),
    };
  } catch (cause) {
    if (cause instanceof WireError) throw rejection(`it is damaged: ${cause.message}`, cause);
    throw cause;
  }
}

/**
 * Returns whether a stored state records a Fog provider other than the account's.
 *
 * @throws FogError `StoredState`
 */
export function isStoredWithOtherFog(account: AccountKey, bytes: Uint8Array): boolean {
  return decodeStoredAccount(account, bytes).provider === "other";
}

function addressHashOf(account: AccountKey): Uint8Array {
  return shortAddressHash(account.withFog(undefined).defaultSubaddress);
}

function compareProvider(hash: Uint8Array, { fog }: AccountKey): DecodedAccount["provider"] {
  if (compareBytes(hash, providerHashOf(fog)) === 0) return "same";
  return hash.length === 0 || compareBytes(hash, providerHashOf(undefined)) === 0 ? "none" : "other";
}

function providerHashOf(fog: FogInfo | undefined): Uint8Array {
  return blake2b256("mobilecoin-ts fog provider", fog === undefined ? NO_BYTES : providerCodec.encode(fog));
}
