import { aesGcm } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { ObliviousError } from "./error.ts";

/**
 * Untrusted memory, or a file that others can read and modify. It holds fixed-length ciphertexts in slots numbered from
 * 0. The storage can see which tree paths are accessed, but that reveals nothing (06 section 2.21).
 */
export interface OutsideStorage {
  /** Allocates `places` slots of `length` bytes each. */
  prepare(places: number, length: number): void;
  /** Returns the ciphertext last written to a slot. */
  read(place: number): Uint8Array;
  write(place: number, ciphertext: Uint8Array): void;
}

/** The offset of the two child write counters in a node. Must match src/kernel/oram.ts. */
const COUNTERS = 16;
const TAG_LENGTH = 16;
const NO_AAD = new Uint8Array(0);

export interface OutsideNodesOptions {
  readonly storage: OutsideStorage;
  readonly random: RandomBytes;
  /** The node size in bytes. */
  readonly nodeSize: number;
  /** The total number of levels in a tree. The top `levelsInside` levels stay in WebAssembly memory. */
  readonly levels: number;
  readonly levelsInside: number;
  readonly memory: () => ArrayBuffer;
}

/**
 * Stores the lower nodes of both trees with the host. Each node's nonce contains its index and its write counter, and
 * its parent holds that counter. A replayed node, subtree or whole tree therefore fails to decrypt.
 */
export class OutsideNodes {
  readonly #options: OutsideNodesOptions;
  readonly #key: Uint8Array;
  readonly #nonce = new Uint8Array(12);
  readonly #nonceView = new DataView(this.#nonce.buffer);

  constructor(options: OutsideNodesOptions) {
    this.#options = options;
    this.#key = options.random(32);
    options.storage.prepare(2 * this.#nodesATree, options.nodeSize + TAG_LENGTH);
  }

  get #nodesATree(): number {
    const { levels, levelsInside } = this.#options;
    return 2 ** levels - 2 ** levelsInside;
  }

  #place(tree: number, node: number): number {
    return tree * this.#nodesATree + node - 2 ** this.#options.levelsInside;
  }

  #setNonce(tree: number, node: number, writes: bigint): void {
    this.#nonceView.setUint32(0, node * 2 + tree);
    this.#nonceView.setBigUint64(4, writes);
  }

  fetchNode(tree: number, node: number, address: number, parent: number): void {
    const { storage, nodeSize, memory } = this.#options;
    const into = new Uint8Array(memory(), address, nodeSize);
    const writes = new DataView(memory()).getBigUint64(parent + COUNTERS + (node & 1) * 8, true);
    if (writes === 0n) {
      into.fill(0);
      return;
    }
    this.#setNonce(tree, node, writes);
    try {
      into.set(aesGcm.decrypt(this.#key, this.#nonce, NO_AAD, storage.read(this.#place(tree, node))));
    } catch (cause) {
      throw new ObliviousError("Damaged", `node ${node} in external storage was modified or replayed`, cause);
    }
  }

  keepNode(tree: number, node: number, address: number, parent: number): void {
    const { storage, nodeSize, memory } = this.#options;
    const view = new DataView(memory());
    const counter = parent + COUNTERS + (node & 1) * 8;
    const writes = view.getBigUint64(counter, true) + 1n;
    view.setBigUint64(counter, writes, true);
    this.#setNonce(tree, node, writes);
    const plaintext = new Uint8Array(memory(), address, nodeSize);
    storage.write(this.#place(tree, node), aesGcm.encrypt(this.#key, this.#nonce, NO_AAD, plaintext));
  }
}
