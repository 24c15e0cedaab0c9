import { shortAddressHash, type ViewAccountKey } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { CurveError, Scalar } from "@mobilecoin-ts/curve";
import { type BlockCount, type TxOut, txOutCodec, type UnmaskedAmount } from "@mobilecoin-ts/transaction";
import { type Codec, type FieldsOf, f, message, WireError } from "@mobilecoin-ts/wire";
import { SdkError } from "../error.ts";
import { type ContentPiece, PiecedList } from "../store/content-pieces.ts";
import type { IndexRange } from "./index-ranges.ts";
import type { LoggedBlock } from "./key-image-log.ts";
import type { SubaddressTxOut } from "./unverified-outputs.ts";
import { type FoundTxOut, readMemo, type WalletTxOut } from "./wallet-tx-out.ts";

/** An output for a subaddress that is not looked at, or not yet. */
export interface UnclaimedTxOut extends FoundTxOut {
  /** 32 bytes: of that subaddress. */
  readonly spendPublicKey: Uint8Array;
}

/** All that is stored of a lock output. */
export interface Lock {
  /** 32 bytes. */
  readonly publicKey: Uint8Array;
  readonly blockIndex: bigint;
}

/** What a wallet that has read a ledger knows, without any key. */
export interface StoredState {
  readonly blockCount: BlockCount;
  readonly txOutCount: bigint;
  /** Of the ledger's first output, 32 bytes; empty where it was not read. */
  readonly firstPublicKey: Uint8Array;
  /** Those looked at. */
  readonly subaddresses: readonly IndexRange[];
  readonly outputs: readonly WalletTxOut[];
  readonly locks: readonly Lock[];
  readonly unclaimed: readonly UnclaimedTxOut[];
  /** Those whose key images are not known, as the spend key is elsewhere. */
  readonly unverified: readonly SubaddressTxOut[];
  /** Of the blocks since the first of `unclaimed` and `unverified`. */
  readonly keyImages: readonly LoggedBlock[];
}

/**
 * A later version that older programs cannot read has a higher number. Those below are of what wallets over Fog store, which wallets
 * over a ledger have always left aside.
 */
const VERSION = 16;

/** Where there are outputs without key images, which programs that know only the version before would take for nobody's. */
const UNVERIFIED_VERSION = 17;

/** An output as it is stored, found or owned. */
interface OutputRecord {
  readonly txOut: TxOut;
  readonly globalIndex: bigint;
  readonly blockIndex: bigint;
  readonly receivedAt: bigint | undefined;
  readonly value: bigint;
  readonly tokenId: bigint;
  /** 32 bytes. */
  readonly blinding: Uint8Array;
}

interface OwnedRecord extends Pick<WalletTxOut, "subaddressIndex" | "keyImage" | "memoPayload" | "spentIn"> {
  readonly output: OutputRecord;
  readonly spentAt: bigint | undefined;
}

interface UnclaimedRecord extends Pick<UnclaimedTxOut, "sharedSecret" | "spendPublicKey"> {
  readonly output: OutputRecord;
}

interface UnverifiedRecord {
  readonly output: OutputRecord;
  readonly subaddressIndex: bigint;
  /** 32 bytes. */
  readonly sharedSecret: Uint8Array;
}

interface Head extends Pick<StoredState, "blockCount" | "txOutCount" | "firstPublicKey"> {
  readonly version: number;
  /** Short hash of the default address without its Fog, 16 bytes: whose it is. */
  readonly addressHash: Uint8Array;
  readonly subaddresses: readonly { readonly first: bigint; readonly last: bigint }[];
}

interface Lists {
  readonly locks: readonly Lock[];
  readonly owned: readonly OwnedRecord[];
  readonly unclaimed: readonly UnclaimedRecord[];
  readonly keyImages: readonly {
    readonly blockIndex: bigint;
    readonly signedAt: bigint | undefined;
    readonly packed: Uint8Array;
  }[];
  readonly unverified: readonly UnverifiedRecord[];
}

const outputCodec: Codec<OutputRecord> = message("Output", {
  txOut: f.message(1, txOutCodec),
  globalIndex: f.uint64(2),
  blockIndex: f.uint64(3),
  receivedAt: f.uint64(4, { optional: true }),
  value: f.uint64(5),
  tokenId: f.uint64(6),
  blinding: f.bytes(7),
});

const ownedCodec: Codec<OwnedRecord> = message("OwnedOutput", {
  output: f.message(1, outputCodec),
  subaddressIndex: f.uint64(2),
  keyImage: f.bytes(3),
  memoPayload: f.bytes(4),
  spentIn: f.uint64(5, { optional: true }),
  spentAt: f.uint64(6, { optional: true }),
});

const unclaimedCodec: Codec<UnclaimedRecord> = message("UnclaimedOutput", {
  output: f.message(1, outputCodec),
  sharedSecret: f.bytes(2),
  spendPublicKey: f.bytes(3),
});

const unverifiedCodec: Codec<UnverifiedRecord> = message("UnverifiedOutput", {
  output: f.message(1, outputCodec),
  subaddressIndex: f.uint64(2),
  sharedSecret: f.bytes(3),
});

const headFields: FieldsOf<Head> = {
  version: f.uint32(1),
  addressHash: f.bytes(2),
  blockCount: f.uint64(3),
  txOutCount: f.uint64(4),
  subaddresses: f.repeated(5, message("Subaddresses", { first: f.uint64(1), last: f.uint64(2) })),
  firstPublicKey: f.bytes(10),
};

const listFields: FieldsOf<Lists> = {
  owned: f.repeated(6, ownedCodec),
  unclaimed: f.repeated(7, unclaimedCodec),
  keyImages: f.repeated(
    8,
    message("KeyImages", {
      blockIndex: f.uint64(1),
      signedAt: f.uint64(2, { optional: true }),
      packed: f.bytes(3),
    }),
  ),
  unverified: f.repeated(9, unverifiedCodec),
  locks: f.repeated(11, message("Lock", { publicKey: f.bytes(1), blockIndex: f.uint64(2) })),
};

const headCodec = message<Head>("StoredState", headFields);
const listsCodec = message<Lists>("StoredState", listFields);
const envelopeCodec = message<Head & Lists>("StoredState", { ...headFields, ...listFields });

const NO_LISTS: Lists = { owned: [], unclaimed: [], keyImages: [], unverified: [], locks: [] };

const versionCodec = message<Pick<Head, "version">>("StoredState", { version: f.uint32(1) });

function listEncoder<Name extends keyof Lists, T>(name: Name, recordOf: (item: T) => Lists[Name][number]) {
  return (items: readonly T[]): Uint8Array =>
    listsCodec.encode({ ...NO_LISTS, [name]: items.map((item) => recordOf(item)) });
}

/** Encodes what a wallet knows, piece by piece: one after the other they are a single message. */
export class StateEncoder {
  readonly #addressHash: Uint8Array;
  readonly #outputs = new PiecedList(
    listEncoder("owned", (own: WalletTxOut) => {
      const { subaddressIndex, keyImage, memoPayload, spentIn, spentAt, ...found } = own;
      return { output: recordOf(found), subaddressIndex, keyImage, memoPayload, spentIn, spentAt };
    }),
  );
  readonly #locks = new PiecedList(listEncoder("locks", (lock: Lock) => lock));
  readonly #unclaimed = new PiecedList(
    listEncoder("unclaimed", ({ sharedSecret, spendPublicKey, ...found }: UnclaimedTxOut) => {
      return { output: recordOf(found), sharedSecret, spendPublicKey };
    }),
  );
  readonly #keyImages = new PiecedList(
    listEncoder("keyImages", ({ spending: { spentIn, spentAt }, packed }: LoggedBlock) => {
      return { blockIndex: spentIn, signedAt: spentAt, packed };
    }),
  );
  readonly #unverified = new PiecedList(
    listEncoder("unverified", ({ found: { sharedSecret, ...found }, subaddressIndex }: SubaddressTxOut) => {
      return { output: recordOf(found), subaddressIndex, sharedSecret };
    }),
  );

  constructor(account: ViewAccountKey) {
    this.#addressHash = addressHashOf(account);
  }

  /** Those whose items are still the same objects are, too. */
  piecesOf(state: StoredState): readonly ContentPiece[] {
    const { blockCount, txOutCount, firstPublicKey, subaddresses } = state;
    const head = headCodec.encode({
      version: state.unverified.length === 0 ? VERSION : UNVERIFIED_VERSION,
      addressHash: this.#addressHash,
      ...{ blockCount, txOutCount, firstPublicKey },
      subaddresses: subaddresses.map(({ from, to }) => ({ first: from, last: to - 1n })),
    });
    return [
      { encode: () => head },
      ...this.#outputs.piecesOf(state.outputs),
      ...this.#unclaimed.piecesOf(state.unclaimed),
      ...this.#keyImages.piecesOf(state.keyImages),
      ...this.#unverified.piecesOf(state.unverified),
      ...this.#locks.piecesOf(state.locks),
    ];
  }
}

/** Undefined for what a wallet over Fog stored. @throws SdkError `StoredState` */
export function decodeStoredState(account: ViewAccountKey, bytes: Uint8Array): StoredState | undefined {
  const refusal = (reason: string, cause?: unknown) =>
    new SdkError("StoredState", `what is stored of the account cannot be used: ${reason}`, { cause });
  try {
    const { version } = versionCodec.decode(bytes);
    if (version > 0 && version < VERSION) return undefined;
    if (version !== VERSION && version !== UNVERIFIED_VERSION) {
      throw refusal(`it has format ${version}, and this program knows ${UNVERIFIED_VERSION}`);
    }
    const stored = envelopeCodec.decode(bytes);
    if (compareBytes(stored.addressHash, addressHashOf(account)) !== 0)
      throw refusal("it is of another account");
    return {
      blockCount: stored.blockCount,
      txOutCount: stored.txOutCount,
      locks: stored.locks,
      firstPublicKey: stored.firstPublicKey,
      subaddresses: stored.subaddresses.map(({ first, last }) => ({ from: first, to: last + 1n })),
      outputs: stored.owned.map(({ output, spentAt, ...own }) => ({
        ...foundOf(output),
        ...own,
        memo: readMemo(own.memoPayload, own.subaddressIndex),
        spentAt,
      })),
      unclaimed: stored.unclaimed.map(({ output, ...own }) => ({ ...foundOf(output), ...own })),
      keyImages: stored.keyImages.map(({ blockIndex, signedAt, packed }) => ({
        spending: { spentIn: blockIndex, spentAt: signedAt },
        packed,
      })),
      unverified: stored.unverified.map(({ output, subaddressIndex, sharedSecret }) => ({
        found: { ...foundOf(output), sharedSecret },
        subaddressIndex,
      })),
    };
  } catch (cause) {
    if (!(cause instanceof WireError || cause instanceof CurveError)) throw cause;
    throw refusal(`it is damaged: ${cause.message}`, cause);
  }
}

type Found = Omit<FoundTxOut, "sharedSecret">;

function recordOf({ txOut, globalIndex, blockIndex, receivedAt, amount }: Found): OutputRecord {
  const { value, tokenId, blinding } = amount;
  return { txOut, globalIndex, blockIndex, receivedAt, value, tokenId, blinding: blinding.toBytes() };
}

function foundOf({ value, tokenId, blinding, ...found }: OutputRecord): Found {
  const amount: UnmaskedAmount = { value, tokenId, blinding: Scalar.fromBytes(blinding) };
  return { ...found, amount };
}

function addressHashOf(account: ViewAccountKey): Uint8Array {
  return shortAddressHash(account.defaultSubaddress);
}
