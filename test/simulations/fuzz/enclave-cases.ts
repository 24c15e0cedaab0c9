import {
  blockVersion,
  MAX_BLOCK_VERSION,
  type Tx,
  type TxOutMembershipProof,
  type TxPrefix,
  txCodec,
} from "@mobilecoin-ts/transaction";
import type { EnclaveCase, HostState } from "./observe-enclave.ts";
import { mutateProtobuf } from "./protobuf-mutation.ts";
import { FuzzRandom } from "./random.ts";
import { FEES, SparseLedger } from "./sparse-ledger.ts";
import { BOUNDARY_INDICES, reencodeTx } from "./tx-encodings.ts";

/** The highest output index of each ledger. The packed decoder has a fast path for indices below 2^28. */
const HIGHEST_INDICES = [99n, 10_000_000n, 10_000_000n, 2n ** 28n, 2n ** 63n - 1n];

const ledgers = new Map<string, SparseLedger>();

/** Returns the case for a seed and an index: one altered transaction, sometimes in a batch with a valid one. */
export function generateCase(seed: number, index: number): EnclaveCase {
  const random = new FuzzRandom(seed, index);
  const pickVersion = () => blockVersion(random.below(MAX_BLOCK_VERSION + 1));
  const version = pickVersion();
  const pickLedger = (): SparseLedger => {
    const highestIndex = random.pick(HIGHEST_INDICES);
    const key = `${version} ${highestIndex}`;
    if (!ledgers.has(key)) ledgers.set(key, new SparseLedger(version, highestIndex));
    return ledgers.get(key)!;
  };
  const { payments, state } = pickLedger();
  const other = txCodec.encode(random.pick(payments));
  const altered = alterTx(random, random.pick(payments), other);
  const pickState = (): HostState => {
    if (!random.once(8)) return state;
    return random.pick([
      () => pickLedger().state,
      () => ({ ...state, rootElement: pickLedger().state.rootElement }),
      () => ({ ...state, rootProof: alterProof(random, state.rootProof) }),
      () => ({ ...state, parent: { ...state.parent, index: random.pick([148n, 149n, 150n]) } }),
    ])();
  };
  return {
    blockVersion: random.once(16) ? pickVersion() : version,
    fees: FEES,
    txs: random.once(5) ? [altered, other] : [altered],
    atValidation: pickState(),
    atFormation: pickState(),
  };
}

function alterTx(random: FuzzRandom, tx: Tx, other: Uint8Array): Uint8Array {
  const kind = random.pick(["none", "values", "values", "mutation", "encoding", "encoding", "encoding"]);
  let bytes = txCodec.encode(kind === "values" ? { ...tx, prefix: alterPrefix(random, tx.prefix) } : tx);
  if (kind === "mutation") return mutateProtobuf(random, bytes, other);
  for (let count = kind === "encoding" ? 1 + random.below(3) : 0; count > 0; count--) {
    bytes = reencodeTx(random, bytes);
  }
  return bytes;
}

function alterPrefix(random: FuzzRandom, prefix: TxPrefix): TxPrefix {
  if (random.once(6)) {
    return {
      ...prefix,
      [random.pick(["fee", "feeTokenId", "tombstoneBlock"])]: random.pick(BOUNDARY_INDICES),
    };
  }
  const inputs = alterOne(random, prefix.inputs, (input) => ({
    ...input,
    proofs: alterOne(random, input.proofs, (proof) => alterProof(random, proof)),
  }));
  return { ...prefix, inputs };
}

function alterProof(random: FuzzRandom, proof: TxOutMembershipProof): TxOutMembershipProof {
  const { elements } = proof;
  const near = (index: bigint): bigint =>
    BigInt.asUintN(64, random.pick([index - 1n, index + 1n, random.pick(BOUNDARY_INDICES)]));
  switch (random.below(6)) {
    case 0:
      return { ...proof, index: near(proof.index) };
    case 1:
      return { ...proof, highestIndex: near(proof.highestIndex) };
    case 2: {
      // The decoder's fast path holds 64 elements, and the enclave's limit is 16,384.
      const length = random.pick(
        random.once(20) ? [16_384, 16_385] : [0, 1, elements.length - 1, 63, 64, 65, 300],
      );
      return { ...proof, elements: Array.from({ length }, (_, i) => elements[i % elements.length]!) };
    }
    case 3:
      return {
        ...proof,
        elements: alterOne(random, elements, ({ range }) => ({ range, hash: random.bytes(32) })),
      };
    default: {
      const end = random.pick(["from", "to"] as const);
      return {
        ...proof,
        elements: alterOne(random, elements, ({ range, hash }) => ({
          range: { ...range, [end]: near(range[end]) },
          hash,
        })),
      };
    }
  }
}

/** Returns a copy of a list with one item altered. The first item is preferred, because it is a proof's leaf. */
function alterOne<T>(random: FuzzRandom, list: readonly T[], alter: (item: T) => T): T[] {
  const at = random.once(4) ? 0 : random.below(list.length);
  return list.with(at, alter(list[at]!));
}
