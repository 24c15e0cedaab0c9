import { blake2b256, u64le } from "@mobilecoin-ts/crypto";
import { type Block, makeOriginBlock } from "@mobilecoin-ts/ledger";
import {
  type BlockVersion,
  DEFAULT_MINIMUM_FEE,
  type FeeMap,
  impliedMerkleRoot,
  MEMBERSHIP_NIL_HASH,
  membershipNodeHash,
  supports,
  type Tx,
  type TxOut,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
  txOutMerkleLeaf,
} from "@mobilecoin-ts/transaction";
import { TestPayment } from "../../../packages/protocol/transaction/src/tx/testing/test-payment.ts";
import type { HostState } from "./observe-enclave.ts";
import { FuzzRandom } from "./random.ts";

export const FEES: FeeMap = new Map([
  [0n, DEFAULT_MINIMUM_FEE],
  [8192n, 1024n],
]);

/** The index of the last block before the payments, whose tombstone block is 150. */
const PARENT_INDEX = 100n;

/** A ledger of any size with signed payments. Only the ring members are real outputs, so it is cheap to build. */
export class SparseLedger {
  readonly payments: readonly Tx[];
  readonly state: HostState;
  readonly #highestIndex: bigint;
  readonly #leaves = new Map<bigint, Uint8Array>();
  readonly #nodes = new Map<string, Uint8Array>();

  constructor(version: BlockVersion, highestIndex: bigint) {
    this.#highestIndex = highestIndex;
    const drafts = draftPayments(version, `fuzz ${highestIndex}`);
    const members = drafts.flatMap(({ prefix }) => prefix.inputs.flatMap(({ ring }) => ring));
    const indices = this.#place(members, new FuzzRandom(0x5eed, version));
    this.payments = drafts.map((draft, i) => {
      const inputs = draft.prefix.inputs.map((input) => ({
        ...input,
        proofs: input.ring.map((txOut) => this.#prove(indices.get(txOut)!)),
      }));
      const proven = draft.with({ inputs });
      return (i === 1 && supports(version, "inputRules") ? addRules(proven) : proven).sign();
    });
    const parent: Block = { ...makeOriginBlock(members).block, index: PARENT_INDEX };
    const rootProof = this.#prove(highestIndex);
    this.state = { parent, rootProof, rootElement: impliedMerkleRoot(rootProof) };
  }

  /** Assigns indices of all magnitudes to the outputs, starting with the lowest and highest ones and those near 2^28. */
  #place(members: readonly TxOut[], random: FuzzRandom): Map<TxOut, bigint> {
    const preferred = [this.#highestIndex, 0n, 2n ** 28n - 1n, 2n ** 28n];
    const indices = new Map<TxOut, bigint>();
    for (const txOut of members) {
      while (!indices.has(txOut)) {
        const bits = (BigInt(random.u32()) << 32n) | BigInt(random.u32());
        const index = (preferred.shift() ?? bits >> BigInt(random.below(48))) % (this.#highestIndex + 1n);
        if (this.#leaves.has(index)) continue;
        this.#leaves.set(index, txOutMerkleLeaf(txOut));
        indices.set(txOut, index);
      }
    }
    return indices;
  }

  #prove(index: bigint): TxOutMembershipProof {
    const elements = [this.#element(index, 1n)];
    for (let width = 1n; width <= this.#highestIndex; width *= 2n) {
      elements.push(this.#element(((index / width) ^ 1n) * width, width));
    }
    return { index, highestIndex: this.#highestIndex, elements };
  }

  #element(from: bigint, width: bigint): TxOutMembershipElement {
    const key = `${from} ${width}`;
    const hash = this.#nodes.get(key) ?? this.#hash(from, width);
    this.#nodes.set(key, hash);
    return { range: { from, to: from + width - 1n }, hash };
  }

  #hash(from: bigint, width: bigint): Uint8Array {
    if (from > this.#highestIndex) return MEMBERSHIP_NIL_HASH;
    const isFiller = ![...this.#leaves.keys()].some((index) => index >= from && index < from + width);
    if (isFiller) return blake2b256("filler", u64le(from));
    if (width === 1n) return this.#leaves.get(from)!;
    const half = width / 2n;
    return membershipNodeHash(this.#element(from, half).hash, this.#element(from + half, half).hash);
  }
}

/** Returns a payment with one input, a payment with two inputs, and a payment in another token if that is supported. */
function draftPayments(version: BlockVersion, seed: string): TestPayment[] {
  const single = (tokenId: bigint): TestPayment => {
    const fee = { value: 3n * FEES.get(tokenId)!, tokenId };
    const [inputs, outputs] = [[{ value: fee.value + 7n, tokenId }], [{ value: 7n, tokenId }]];
    return TestPayment.make(version, { seed: `${seed} ${tokenId}`, decoys: 10, inputs, outputs, fee });
  };
  const drafts = [single(0n), TestPayment.make(version, { seed, decoys: 20 })];
  return supports(version, "maskedTokenId") ? [...drafts, single(8192n)] : drafts;
}

function addRules(payment: TestPayment): TestPayment {
  return payment.withRules(0, {
    requiredOutputs: payment.prefix.outputs.slice(0, 1),
    maxTombstoneBlock: payment.prefix.tombstoneBlock,
    partialFillOutputs: [],
    partialFillChange: undefined,
    minPartialFillValue: 0n,
  });
}
