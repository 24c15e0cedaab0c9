import { shortAddressHash, type ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, concat, equalBytes } from "@mobilecoin-ts/crypto";
import type { BlockCount, BlockIndex } from "@mobilecoin-ts/transaction";
import { type FieldsOf, f, message } from "@mobilecoin-ts/wire";
import { isCodedError } from "../../error.ts";
import { type ContentPiece, PiecedList } from "../../store/content-pieces.ts";
import { type ChunkSummary, chunkCodec, type HistoryChunk, summaryCodec } from "../archive/history-chunk.ts";
import { NO_HISTORY } from "../archive/spent-history.ts";
import { findUnclaimedForm } from "../outputs/hashed-gift.ts";
import type { Lock } from "../outputs/lock-output.ts";
import {
  decoding,
  foundOf,
  lockCodec,
  type OutputRecord,
  type OwnedRecord,
  outputCodec,
  ownedCodec,
  ownedOf,
  ownedRecordOf,
  recordOf,
  unusableState,
} from "../outputs/output-record.ts";
import type { SubaddressTxOut } from "../outputs/unverified-outputs.ts";
import type { UnclaimedTxOut } from "../outputs/wallet-tx-out.ts";
import type { IndexRange } from "../subaddresses/index-ranges.ts";
import { type LoggedBlock, type LogLink, loggedBlockCodec, logLinkCodec } from "./key-image-log.ts";
import type { StoredChangeKeys } from "./legacy-change-keys.ts";
import type { StoredOutputs } from "./owned-outputs.ts";
import { type SpendCheck, spendCheckCodec } from "./spend-checks.ts";

/** An account's synced state. It contains no private keys. */
export interface StoredState extends StoredOutputs {
  readonly blockCount: BlockCount;
  readonly txOutCount: bigint;
  /** The block at which scanning started. Undefined if it is unknown. */
  readonly firstBlock: BlockIndex | undefined;
  /** The public key of the ledger's first output, 32 bytes; empty if block 0 was not read. */
  readonly firstPublicKey: Uint8Array;
  /** The public key of the first output in the newest scanned block. Empty if there is none, or if it is unknown. */
  readonly newestPublicKey: Uint8Array;
  /** The tracked subaddresses. */
  readonly subaddresses: readonly IndexRange[];
  /** The outputs whose key images are unknown because the wallet does not have the spend key. */
  readonly unverified: readonly SubaddressTxOut[];
  /** The background scan's unfinished checks of `unverified` outputs. */
  readonly spendChecks: readonly SpendCheck[];
  /** The number of key images that signers have supplied. These key images cannot be recovered from the network. */
  readonly verifiedCount: bigint;
  /** The part of the `KeyImageLog` that is in memory. */
  readonly keyImages: readonly LoggedBlock[];
  /** The rest of that log. Undefined if `keyImages` is the whole log, or if the log has a gap. */
  readonly logLink?: LogLink | undefined;
  /** The first block whose key images are needed but missing from `keyImages`, or 0 if none are missing. */
  readonly firstUnlogged?: bigint | undefined;
  /** The state of the Fog client; undefined for a wallet that reads blocks. */
  readonly fog: Uint8Array | undefined;
  /** The block count up to which recovery scan results are included in this state. Only Fog wallets use it. */
  readonly recoveredBlockCount: BlockCount;
  /** For a wallet that uses Fog, the block count that the recovery scan has reached. */
  readonly scannedBlockCount: BlockCount;
  /** The number of recoveries that have replaced a Fog wallet's outputs. */
  readonly recoveryCount?: bigint | undefined;
  /** If a recovery is waiting for its spend check, the block count that the Fog client must reach to complete it. */
  readonly replacesAt?: BlockCount | undefined;
  /**
   * The block at which the next recovery continues. Undefined if it starts from the first block: no scan has completed,
   * the caller has requested a restart, or the last scan contradicted a known output, so that either could be wrong.
   */
  readonly continuesAt?: BlockCount | undefined;
  /** The number of entries of the `FoundOutputLog` that a Fog wallet's state includes. */
  readonly foundCount?: bigint | undefined;
  /** A Fog wallet's recovery scan state, encoded as a nested `StoredState`. Empty if no scan has started. */
  readonly recovery: readonly ContentPiece[];
}

export const EMPTY_STATE: StoredState = {
  newestPublicKey: new Uint8Array(0),
  spendChecks: [],
  ...{ blockCount: 0n, txOutCount: 0n, firstBlock: undefined, firstPublicKey: new Uint8Array(0) },
  ...{ subaddresses: [], outputs: [], unclaimed: [], unverified: [], keyImages: [], tokenIds: [] },
  ...{ history: NO_HISTORY, changeKeys: { keys: [], withUnusedMemo: 0 } },
  ...{ fog: undefined, recoveredBlockCount: 0n, scannedBlockCount: 0n, recovery: [], verifiedCount: 0n },
};

/**
 * The version number for a state in the Fog client's own format, without the SDK's wrapper. Versions below 16 are
 * reserved for Fog wallets.
 */
const FOG_CLIENT_VERSION = 1;
const FOG_VERSION = 2;
/**
 * The first state version for wallets that scan a ledger. Versions 16 and 17 have no history chunks, and list spent
 * outputs together with unspent outputs.
 */
const FIRST_LEDGER_VERSION = 16;
const LEDGER_VERSION = 18;
/** The versions of states that refer to archived chunks. A reader that would miss those chunks rejects them. */
const PAGED_FOG_VERSION = 3;
const PAGED_LEDGER_VERSION = 19;
const FOG_VERSIONS = [FOG_VERSION, PAGED_FOG_VERSION];
const LEDGER_VERSIONS = [LEDGER_VERSION, PAGED_LEDGER_VERSION];

interface Head
  extends Pick<
    StoredState,
    | "blockCount"
    | "txOutCount"
    | "firstBlock"
    | "firstUnlogged"
    | "logLink"
    | "firstPublicKey"
    | "newestPublicKey"
    | "tokenIds"
    | "recoveredBlockCount"
    | "scannedBlockCount"
    | "verifiedCount"
    | "recoveryCount"
    | "replacesAt"
    | "continuesAt"
    | "foundCount"
    | "spendChecks"
  > {
  readonly version: number;
  /** The account's identifier: the 16-byte short hash of its default address, computed without Fog information. */
  readonly addressHash: Uint8Array;
  readonly subaddresses: readonly { readonly first: bigint; readonly last: bigint }[];
  readonly changeKeys: StoredChangeKeys;
  readonly spent: readonly OwnedRecord[];
  readonly locks: readonly Lock[];
  readonly archived: readonly ChunkSummary[];
  readonly fog: Uint8Array;
}

interface Lists {
  readonly owned: readonly OwnedRecord[];
  /** The unspent gifts with hashed keys. Each is also in `unclaimed`, which an earlier release preserves. */
  readonly gifts: readonly OwnedRecord[];
  readonly unclaimed: readonly {
    readonly output: OutputRecord;
    readonly sharedSecret: Uint8Array;
    readonly spendPublicKey: Uint8Array;
  }[];
  readonly keyImages: readonly LoggedBlock[];
  readonly unverified: readonly {
    readonly output: OutputRecord;
    readonly subaddressIndex: bigint;
    readonly sharedSecret: Uint8Array;
  }[];
  readonly chunks: readonly HistoryChunk[];
  readonly recovery: readonly Uint8Array[];
}

const headFields: FieldsOf<Head> = {
  version: f.uint32(1),
  addressHash: f.bytes(2),
  blockCount: f.uint64(3),
  txOutCount: f.uint64(4),
  subaddresses: f.repeated(5, message("Subaddresses", { first: f.uint64(1), last: f.uint64(2) })),
  firstPublicKey: f.bytes(10),
  locks: f.repeated(11, lockCodec),
  spent: f.repeated(12, ownedCodec),
  tokenIds: f.packedUint64(13),
  changeKeys: f.message(14, message("ChangeKeys", { keys: f.repeatedBytes(1), withUnusedMemo: f.uint32(2) })),
  firstBlock: f.uint64(15, { optional: true }),
  fog: f.bytes(16),
  recoveredBlockCount: f.uint64(17),
  scannedBlockCount: f.uint64(20),
  verifiedCount: f.uint64(21),
  archived: f.repeated(22, summaryCodec),
  firstUnlogged: f.uint64(23, { optional: true }),
  newestPublicKey: f.bytes(25),
  logLink: f.message(26, logLinkCodec, { optional: true }),
  recoveryCount: f.uint64(40, { optional: true }),
  replacesAt: f.uint64(41, { optional: true }),
  continuesAt: f.uint64(42, { optional: true }),
  spendChecks: f.repeated(43, spendCheckCodec),
  foundCount: f.uint64(45, { optional: true }),
};

const output = f.message(1, outputCodec);

const listFields: FieldsOf<Lists> = {
  owned: f.repeated(6, ownedCodec),
  unclaimed: f.repeated(
    7,
    message("UnclaimedOutput", { output, sharedSecret: f.bytes(2), spendPublicKey: f.bytes(3) }),
  ),
  keyImages: f.repeated(8, loggedBlockCodec),
  unverified: f.repeated(
    9,
    message("UnverifiedOutput", { output, subaddressIndex: f.uint64(2), sharedSecret: f.bytes(3) }),
  ),
  chunks: f.repeated(18, chunkCodec),
  recovery: f.repeatedBytes(19),
  gifts: f.repeated(44, ownedCodec),
};

const headCodec = message<Head>("StoredState", headFields);
const listsCodec = message<Lists>("StoredState", listFields);
const envelopeCodec = message<Head & Lists>("StoredState", { ...headFields, ...listFields });
const versionCodec = message<Pick<Head, "version">>("StoredState", { version: f.uint32(1) });

const foundCountCodec = message<Pick<Head, "foundCount">>("StoredState", {
  foundCount: headFields.foundCount,
});

const rangesCodec = message<Pick<Head, "subaddresses">>("Ranges", { subaddresses: headFields.subaddresses });

const inclusive = ({ from, to }: IndexRange) => ({ first: from, last: to - 1n });
const exclusive = ({ first, last }: Head["subaddresses"][number]) => ({ from: first, to: last + 1n });

export function encodeRanges(ranges: readonly IndexRange[]): Uint8Array {
  return rangesCodec.encode({ subaddresses: ranges.map(inclusive) });
}

export function decodeRanges(bytes: Uint8Array | undefined): readonly IndexRange[] {
  return bytes === undefined ? [] : rangesCodec.decode(bytes).subaddresses.map(exclusive);
}

/** Returns the number of blocks that an encoded state covers, or 0 if the state is unusable. */
export function decodeBlockCount(stored: Uint8Array): bigint {
  try {
    return headCodec.decode(stored).blockCount;
  } catch {
    // The wallet discards such a state and rescans.
    return 0n;
  }
}

/** Returns the `foundCount` of an encoded state, or 0 if the state is unusable. */
export function decodeFoundCount(stored: Uint8Array): bigint {
  try {
    return foundCountCodec.decode(stored).foundCount ?? 0n;
  } catch {
    // The next save replaces such a state.
    return 0n;
  }
}

/**
 * Returns whether the stored state is further ahead than the state in `pieces`, and so must not be replaced. A state is
 * further ahead if it covers more blocks, comes from a later recovery or has more key images.
 */
export function coversMore(stored: Uint8Array, pieces: readonly ContentPiece[]): boolean {
  const own = headCodec.decode(pieces[0]!.encode());
  const comparable = FOG_VERSIONS.includes(own.version) ? FOG_VERSIONS : LEDGER_VERSIONS;
  if (!comparable.includes(versionCodec.decode(stored).version)) return false;
  const ownRank = rankOf(own);
  const differences = rankOf(headCodec.decode(stored)).map((value, i) => value - ownRank[i]!);
  return (differences.find((difference) => difference !== 0n) ?? 0n) > 0n;
}

/** Returns a sort key for comparing the coverage of two states. The most significant value comes first. */
function rankOf({
  firstBlock = 1n << 64n,
  recoveryCount = 0n,
  recoveredBlockCount,
  scannedBlockCount,
  verifiedCount,
}: Head): bigint[] {
  return [
    BigInt(recoveredBlockCount > 0n),
    -firstBlock,
    recoveryCount,
    recoveredBlockCount,
    scannedBlockCount,
    verifiedCount,
  ];
}

function encodeLists(lists: Partial<Lists>): Uint8Array {
  return listsCodec.encode({ ...listsCodec.defaultValue(), ...lists });
}

function encodeUnclaimed(outputs: readonly UnclaimedTxOut[]): Uint8Array {
  return encodeLists({ unclaimed: outputs.map((found) => ({ ...found, output: recordOf(found) })) });
}

function encodeUnspent(view: ViewAccountKey, outputs: StoredState["outputs"]): Uint8Array {
  const owned = outputs.filter(({ hasHashedKey }) => !hasHashedKey);
  const gifts = outputs.filter(({ hasHashedKey }) => hasHashedKey);
  return concat(
    encodeLists({ owned: owned.map(ownedRecordOf), gifts: gifts.map(ownedRecordOf) }),
    encodeUnclaimed(gifts.flatMap((gift) => findUnclaimedForm(view, gift, gift.subaddressIndex) ?? [])),
  );
}

/** Encodes unverified outputs. A gift with a hashed key is stored as unclaimed, and is claimed again on opening. */
function encodeUnverified(view: ViewAccountKey, outputs: readonly SubaddressTxOut[]): Uint8Array {
  const gifts: UnclaimedTxOut[] = [];
  const unverified: Lists["unverified"][number][] = [];
  for (const { found, subaddressIndex } of outputs) {
    const gift = findUnclaimedForm(view, found, subaddressIndex);
    if (gift === undefined) unverified.push({ ...found, output: recordOf(found), subaddressIndex });
    else gifts.push(gift);
  }
  return concat(encodeLists({ unverified }), encodeUnclaimed(gifts));
}

/** Encodes a state in pieces whose concatenation is a single protobuf message. */
export class StateEncoder {
  readonly #addressHash: Uint8Array;
  readonly #view: ViewAccountKey;
  readonly #outputs = new PiecedList((outputs: StoredState["outputs"]) => encodeUnspent(this.#view, outputs));
  readonly #unclaimed = new PiecedList(encodeUnclaimed);
  readonly #keyImages = new PiecedList((keyImages: readonly LoggedBlock[]) => encodeLists({ keyImages }));
  readonly #unverified = new PiecedList((outputs: readonly SubaddressTxOut[]) =>
    encodeUnverified(this.#view, outputs),
  );
  readonly #recovery = new WeakMap<ContentPiece, ContentPiece>();

  /** @param loaded The state loaded from the store. Its unspent outputs stay in the pieces they were stored in. */
  constructor(account: ViewAccountKey, loaded = EMPTY_STATE) {
    this.#addressHash = addressHashOf(account);
    this.#view = account;
    this.#outputs.piecesOf(loaded.outputs);
  }

  /** Splits a state into pieces. An unchanged piece is either the same object as before or has the same digest. */
  piecesOf(state: StoredState): readonly ContentPiece[] {
    const { fog, history } = state;
    const head = headCodec.encode({
      ...state,
      version: (fog === undefined ? LEDGER_VERSIONS : FOG_VERSIONS)[history.archived.length > 0 ? 1 : 0]!,
      archived: history.archived,
      addressHash: this.#addressHash,
      subaddresses: state.subaddresses.map(inclusive),
      spent: history.spent.map(ownedRecordOf),
      locks: history.locks,
      fog: fog ?? new Uint8Array(0),
    });
    return [
      { encode: () => head },
      ...history.chunks.map((chunk) => ({
        digest: chunk.digest,
        encode: () => encodeLists({ chunks: [chunk] }),
      })),
      ...this.#outputs.piecesOf(state.outputs),
      ...this.#unclaimed.piecesOf(state.unclaimed),
      ...this.#keyImages.piecesOf(state.keyImages),
      ...this.#unverified.piecesOf(state.unverified),
      ...state.recovery.map((piece) => {
        const nested = this.#recovery.get(piece) ?? {
          encode: () => encodeLists({ recovery: [piece.encode()] }),
        };
        this.#recovery.set(piece, nested);
        return nested;
      }),
    ];
  }
}

export function joinPieces(pieces: readonly ContentPiece[]): Uint8Array {
  return concat(...pieces.map((piece) => piece.encode()));
}

/** Decodes a state of any supported version, without decoding its history chunks. @throws SdkError `StoredState` */
export function decodeStoredState(account: ViewAccountKey, bytes: Uint8Array): StoredState {
  return decoding(() => {
    const { version } = versionCodec.decode(bytes);
    if (version === FOG_CLIENT_VERSION) return { ...EMPTY_STATE, fog: bytes };
    const isFog = FOG_VERSIONS.includes(version);
    if (!isFog && (version < FIRST_LEDGER_VERSION || version > PAGED_LEDGER_VERSION)) {
      throw unusableState(`its format version ${version} is not supported`);
    }
    const { owned, gifts, chunks, archived, spent, locks, ...stored } = envelopeCodec.decode(bytes);
    if (!equalBytes(stored.addressHash, addressHashOf(account))) {
      throw unusableState("it belongs to another account");
    }
    const hashedGifts = gifts.map(ownedOf);
    const giftKeys = new Set(hashedGifts.map(({ txOut }) => bytesToHex(txOut.publicKey)));
    return {
      ...stored,
      subaddresses: stored.subaddresses.map(exclusive),
      outputs: [...owned.map(ownedOf), ...hashedGifts],
      history: { chunks, archived, spent: spent.map(ownedOf), locks },
      unclaimed: stored.unclaimed
        .filter(({ output }) => !giftKeys.has(bytesToHex(output.txOut.publicKey)))
        .map(({ output, ...own }) => ({ ...foundOf(output), ...own })),
      unverified: stored.unverified.map(({ output, subaddressIndex, sharedSecret }) => ({
        found: { ...foundOf(output), sharedSecret },
        subaddressIndex,
      })),
      fog: isFog ? stored.fog : undefined,
      recovery: stored.recovery.map((piece) => ({ encode: () => piece })),
    };
  });
}

/** Returns whether an error shows that a stored account state is unusable. */
export function isDamagedState(error: unknown): boolean {
  return isCodedError(error) && ["StoredState", "StoreDamaged"].includes(error.code);
}

function addressHashOf(account: ViewAccountKey): Uint8Array {
  return shortAddressHash(account.defaultSubaddress);
}
