import { concat } from "@mobilecoin-ts/crypto";
import {
  LedgerError,
  type MerkleNodes,
  proofOfMembership,
  pushLeaves,
  rootElementOf,
} from "@mobilecoin-ts/ledger";
import {
  type TxOut,
  type TxOutMembershipElement,
  type TxOutMembershipProof,
  txOutCodec,
} from "@mobilecoin-ts/transaction";
import { TX_OUT_COUNT_KEY } from "./count-keys.ts";
import { txOutsByBlockCodec } from "./stored-records.ts";
import { integerKey, type LedgerTables, readIntegerKey } from "./tables.ts";

/** Stores TxOuts by index, hash and public key, and maintains the Merkle tree over them. */
export class TxOutStore {
  readonly #tables: LedgerTables;
  readonly #nodes: MerkleNodes;

  constructor(tables: LedgerTables) {
    this.#tables = tables;
    this.#nodes = {
      get(level, position) {
        const hash = tables.get("merkleHashByRange", rangeKey(level, position));
        if (hash === undefined) {
          throw new LedgerError("store", "Corrupt", "a Merkle tree node is missing", {
            data: { level, position },
          });
        }
        return Uint8Array.from(hash);
      },
      set: (level, position, hash) => tables.put("merkleHashByRange", rangeKey(level, position), hash),
    };
  }

  count(): bigint {
    const value = this.#tables.get("txOutCounts", TX_OUT_COUNT_KEY);
    return value === undefined ? 0n : readIntegerKey(value);
  }

  /** Returns the number of TxOuts in the blocks before an index. Throws `NotFound`. */
  countBefore(blockIndex: bigint): bigint {
    if (blockIndex === 0n) return 0n;
    const index = blockIndex - 1n;
    const value = this.#tables.get("txOutsByBlock", integerKey(index));
    if (value === undefined)
      throw new LedgerError("store", "NotFound", `block ${index} not found`, { data: { index } });
    const { firstTxOutIndex, txOutCount } = txOutsByBlockCodec.decode(value);
    return firstTxOutIndex + txOutCount;
  }

  /** Returns the TxOut at an index. Throws `NotFound`. */
  byIndex(index: bigint): TxOut {
    return txOutCodec.decode(this.encodedByIndex(index));
  }

  /** Returns the encoded TxOut at an index. The bytes are only valid until the next read. Throws `NotFound`. */
  encodedByIndex(index: bigint): Uint8Array {
    const value = this.#tables.get("txOutByIndex", integerKey(index));
    if (value === undefined) {
      throw new LedgerError("store", "NotFound", `TxOut ${index} not found`, { data: { index } });
    }
    return value;
  }

  indexByHash(hash: Uint8Array): bigint | undefined {
    const value = this.#tables.get("txOutIndexByHash", hash);
    return value === undefined ? undefined : readIntegerKey(value);
  }

  indexByPublicKey(publicKey: Uint8Array): bigint | undefined {
    const value = this.#tables.get("txOutIndexByPublicKey", publicKey);
    return value === undefined ? undefined : readIntegerKey(value);
  }

  /**
   * Adds an output to the indexes. Must be called inside a transaction, which must also store the output and call
   * `extendTree`. Throws `KeyExist` if the output's hash or public key is already stored.
   */
  index(txOutIndex: bigint, hash: Uint8Array, publicKey: Uint8Array): void {
    const key = integerKey(txOutIndex);
    this.#putNew("txOutIndexByHash", hash, key);
    this.#putNew("txOutIndexByPublicKey", publicKey, key);
  }

  /** Adds the leaves of the outputs from index `first` on to the Merkle tree. */
  extendTree(first: bigint, leaves: readonly Uint8Array[]): void {
    const changed: { level: number; position: bigint; hash: Uint8Array; firstLeaf: number }[] = [];
    const set: MerkleNodes["set"] = (level, position, hash) => {
      changed.push({ level, position, hash, firstLeaf: Number(position) * 2 ** level });
    };
    pushLeaves({ get: this.#nodes.get, set }, first, leaves);
    // Writing in key order fills the pages. Writing level by level would leave a third of each page empty.
    changed.sort((a, b) => a.firstLeaf - b.firstLeaf || a.level - b.level);
    for (const { level, position, hash } of changed) this.#nodes.set(level, position, hash);
  }

  /** Returns proofs from a single snapshot, in the requested order. Throws `TxOutIndexOutOfBounds`. */
  proofs(indices: readonly bigint[]): TxOutMembershipProof[] {
    const count = this.count();
    return indices.map((index) => {
      if (index < 0n || index >= count) {
        throw new LedgerError("store", "TxOutIndexOutOfBounds", `TxOut ${index} not found`, {
          data: { index, count },
        });
      }
      return proofOfMembership(this.#nodes, count, index);
    });
  }

  /** Returns the hash of a Merkle tree node. Throws `Corrupt` if the node is missing. */
  node(level: number, position: bigint): Uint8Array {
    return this.#nodes.get(level, position);
  }

  /** Returns the root of the Merkle tree. Throws `NoOutputs` (area `merkle`) if the ledger is empty. */
  rootElement(): TxOutMembershipElement {
    return rootElementOf(this.#nodes, this.count());
  }

  #putNew(table: "txOutIndexByHash" | "txOutIndexByPublicKey", key: Uint8Array, value: Uint8Array): void {
    if (this.#tables.has(table, key)) {
      throw new LedgerError("store", "KeyExist", "an output appears twice in one block");
    }
    this.#tables.put(table, key, value);
  }
}

/** Returns the key of a Merkle tree node: the indices of its first and last leaf. */
export function rangeKey(level: number, position: bigint): Uint8Array {
  const from = position << BigInt(level);
  return concat(integerKey(from), integerKey(from + (1n << BigInt(level)) - 1n));
}
