import { compareBytes } from "@mobilecoin-ts/crypto";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import type {
  RevealedTxOut,
  SignatureRctBulletproofs,
  Tx,
  TxIn,
  TxOut,
  TxOutMembershipProof,
} from "@mobilecoin-ts/transaction";
import {
  amountMasks,
  type MaskedAmount,
} from "../../../packages/protocol/transaction/src/tx-out/masked-amount.ts";
import { deriveScalar, memoize, type Opening } from "./openings.ts";
import type { RangeCheat } from "./range-prover.ts";
import type { Variant } from "./variants.ts";

export const BLOCK_INDEX = 100n;

/** The last token differs from eUSD only in its highest byte. */
export const FEES: ReadonlyMap<bigint, bigint> = new Map([
  [0n, 400_000_000n],
  [1n, 2560n],
  [(1n << 63n) + 1n, 1024n],
]);

/** Values exceed 2^53, so that floating-point arithmetic would miss a difference of one unit. */
const INPUT_VALUE = 1n << 60n;
const MAX_RINGS = 17;
const FIRST_OUTPUT_RANK = 12 * MAX_RINGS;

type Edit<T> = (value: T) => T;

/** An output or a ring member, with its secrets. */
export interface Output {
  /** The position of the public key in ascending order. */
  rank: number;
  privateKey: bigint;
  amount: Opening;
  /** Selects the shared secret. */
  readonly id: number;
  /** Replacements for the encoded fields. */
  fields?: Partial<TxOut>;
  maskedFields?: Partial<MaskedAmount>;
  revealedFields?: Partial<RevealedTxOut>;
}

interface Member extends Output {
  /** The output that the ledger contains instead of this one. */
  inLedger?: Output;
  /** Whether the membership proof comes from a tree that contains the invented members. */
  hasInventedProof?: boolean;
  /** The member whose membership proof this one copies. */
  provenAs?: Member;
  editProof?: Edit<TxOutMembershipProof>;
}

/** The rules of a presigned input. */
export interface Offer {
  required: Output[];
  maxTombstone: bigint;
  partial: Output[];
  change: Output | undefined;
  minimumFill: bigint;
}

export interface Input {
  ring: Member[];
  realIndex: number;
  pseudoOutput: Opening;
  offer?: Offer;
  /** Replaces the real member's private key in the responses and the key image. */
  signingKey?: bigint;
  /** Replaces the private key in the key image only. */
  imageKey?: bigint;
  encodeImage?: Edit<Uint8Array>;
  hashedImage?: Uint8Array;
  editResponses?: Edit<Uint8Array[]>;
  editProofs?: Edit<TxOutMembershipProof[]>;
  /** Returns the message to sign in place of the correct one. */
  chooseMessage?: (tx: Tx, txIn: TxIn) => Uint8Array;
}

/** Returns valid public keys in ascending order. */
export const listPublicKeys = memoize(() => {
  const points = [Point.BASE];
  while (points.length < FIRST_OUTPUT_RANK + 50) points.push(points.at(-1)!.add(Point.BASE));
  return Point.encodeBatch(points).toSorted(compareBytes);
});

export const deriveSecrets = memoize((id: number) => {
  const sharedSecret = Scalar.fromBigInt(deriveScalar(`secret ${id}`)).toBytes();
  const masks = amountMasks(2, sharedSecret);
  return {
    sharedSecret,
    blinding: masks.blinding().toBigInt(),
    valueMask: masks.valueMask(),
    tokenIdMask: masks.tokenIdMask(),
  };
});

function createOutput(rank: number, value: bigint, tokenId: bigint): Output {
  const amount = { value, tokenId, blinding: deriveSecrets(rank).blinding };
  return { id: rank, rank, privateKey: deriveScalar(`key ${rank}`), amount };
}

/** Creates a ring member. Rings are interleaved, so a ring stays sorted if it takes another ring's member in the same slot. */
export function createMember(ring: number, slot: number, { value, tokenId }: Opening): Member {
  return createOutput(slot * MAX_RINGS + ring, value, tokenId);
}

export function copyWithValue(output: Output, value: bigint): Output {
  return { ...output, amount: { ...output.amount, value } };
}

export function createOffer(required: Output[] = []): Offer {
  return { required, maxTombstone: 0n, partial: [], change: undefined, minimumFill: 0n };
}

/**
 * A valid transaction with three inputs and three outputs, before any proof or signature exists. A forgery edits the
 * draft, and `signDraft` then derives everything else from the edited values. The signer owns every ring member.
 */
export class Draft {
  readonly variant: Variant;
  inputs: Input[] = [];
  outputs: Output[];
  /** The input and the output at the variant's position. They have the same token. */
  readonly input: Input;
  readonly output: Output;
  /** The input and the output at the next position, which wraps around. */
  readonly nextInput: Input;
  readonly nextOutput: Output;
  /** The output that the fee is deducted from. */
  readonly feeSource: Output;
  /** The index of a decoy at the variant's position in the ring of `input`. */
  readonly slot: number;
  fee: bigint;
  feeTokenId: bigint;
  tombstone = BLOCK_INDEX + 10n;
  feeMapDigest: Uint8Array = new Uint8Array(0);
  /** The amount by which the blinding factors fail to balance. */
  blindingError = 0n;
  /** Pseudo-outputs that belong to no input. */
  readonly surplusPseudoOutputs: Opening[] = [];
  readonly rangeCheats = new Map<bigint, RangeCheat>();
  /** Changes the range proof for the token of `output`, before the rings sign it. */
  editRangeProof?: Edit<Uint8Array>;
  /** Returns changes to the signature's other fields, before the rings sign them. */
  editSignature?: (signature: SignatureRctBulletproofs) => Partial<SignatureRctBulletproofs>;
  editRingSignatures?: Edit<SignatureRctBulletproofs["ringSignatures"]>;
  /** Returns the transaction that the ordinary rings sign in place of the submitted one. */
  editSigned?: Edit<Tx>;
  /** Changes the root proofs that the host supplies. `invented` comes from the tree that contains the invented members. */
  editRootProofs?: (proofs: TxOutMembershipProof[], invented: TxOutMembershipProof) => TxOutMembershipProof[];
  /** Whether the host also supplies the changed root proofs when it forms the block. */
  reusesRootProofs = false;
  /** The index of the block that the host forms, after admitting the transaction at `BLOCK_INDEX`. */
  formedAt = BLOCK_INDEX;

  constructor(variant: Variant) {
    const { version, tokens, ring, position } = variant;
    const tokenIds = { MOB: [0n, 0n, 0n], eUSD: [1n, 1n, 1n], mixed: [...FEES.keys()] }[tokens];
    this.variant = variant;
    for (const tokenId of tokenIds) this.addInput(INPUT_VALUE, tokenId);
    this.outputs = tokenIds.map((tokenId, i) =>
      createOutput(FIRST_OUTPUT_RANK + 20 * i, INPUT_VALUE, tokenId),
    );
    this.input = this.inputs[position]!;
    this.output = this.outputs[position]!;
    this.nextInput = this.inputs[(position + 1) % 3]!;
    this.nextOutput = this.outputs[(position + 1) % 3]!;
    this.slot = 5 * position;
    // In a mixed transaction, the position has the fee token at version 3, and a different token at version 4.
    this.feeSource = this.outputs[tokens === "mixed" ? (position + version) % 3 : 0]!;
    this.feeTokenId = this.feeSource.amount.tokenId;
    this.fee = FEES.get(this.feeTokenId)!;
    this.feeSource.amount.value -= this.fee;
    if (ring !== "ordinary") this.input.offer = createOffer([...this.outputs]);
    if (ring === "partial fill") {
      this.output.amount.value -= 500n;
      this.offer.change = copyWithValue(this.addOutput(500n), 1000n);
      this.offer.minimumFill = 500n;
    }
  }

  get member(): Member {
    return this.input.ring[this.slot]!;
  }

  get offer(): Offer {
    if (this.input.offer === undefined) throw new Error("this forgery needs a presigned input");
    return this.input.offer;
  }

  /** Appends an input, without adjusting the outputs. */
  addInput(value: bigint, tokenId: bigint): void {
    const index = this.inputs.length;
    const pseudoOutput = { value, tokenId, blinding: deriveScalar(`pseudo-output ${index}`) };
    const ring = Array.from({ length: 11 }, (_, slot) => createMember(index, slot, pseudoOutput));
    this.inputs.push({ ring, realIndex: 5 * ((index + 1) % 3), pseudoOutput });
  }

  /** Inserts an output in the token of `output`, and returns it. The first and last outputs remain first and last. */
  addOutput(value: bigint): Output {
    const added = createOutput(FIRST_OUTPUT_RANK + this.outputs.length, value, this.output.amount.tokenId);
    this.outputs = [...this.outputs, added].sort((a, b) => a.rank - b.rank);
    return added;
  }

  /** Adds inputs and outputs without value until there are this many. */
  grow(inputs: number, outputs: number): void {
    while (this.inputs.length < inputs) this.addInput(0n, this.output.amount.tokenId);
    while (this.outputs.length < outputs) this.addOutput(0n);
  }

  /** Reduces an ordinary transaction in a single token to one input and one output. */
  shrink(): void {
    this.inputs = [this.input];
    this.outputs = [this.output];
    this.output.amount.value = INPUT_VALUE - this.fee;
  }

  /** Changes the fee, and keeps the transaction balanced. */
  setFee(fee: bigint): void {
    this.feeSource.amount.value += this.fee - fee;
    this.fee = fee;
  }

  /** Changes the amount that an input spends, both in the ledger and in its pseudo-output. */
  setSpent(input: Input, amount: Partial<Opening>): void {
    Object.assign(input.pseudoOutput, amount);
    Object.assign(input.ring[input.realIndex]!.amount, amount);
  }

  /** Replaces a token in all inputs, all outputs and the fee. */
  replaceToken(from: bigint, tokenId: bigint): void {
    for (const input of this.inputs)
      if (input.pseudoOutput.tokenId === from) this.setSpent(input, { tokenId });
    for (const { amount } of [...this.outputs, this.input.offer?.change ?? this.output]) {
      if (amount.tokenId === from) amount.tokenId = tokenId;
    }
    if (this.feeTokenId === from) this.feeTokenId = tokenId;
  }
}
