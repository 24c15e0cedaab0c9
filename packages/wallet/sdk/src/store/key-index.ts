/**
 * A persistent index from keys to short strings, stored as a hash trie whose inner nodes also hold entries.
 *
 * Invariant: an entry is always in some node on its key's path. Entries are added to the root, and move only downward,
 * by being copied to a child before they are removed from its parent. A reader that descends from the root therefore
 * misses nothing, whatever other processes do and wherever they crash. A small batch usually costs one write, and a
 * lookup reads about five records at a million keys.
 */
import { blake2b256, bytesToHex } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "./wallet-records.ts";

/** The number of entries above which a node moves some to its children. */
const NODE_SIZE = 256;
/** The maximum number of entries per write, which keeps a node below the size at which records are split into parts. */
const BATCH_SIZE = 4096;
/** The depth at which nodes stop splitting. Only the values of a single key can fill such a node. */
const MAX_DEPTH = 8;

/** The key's hash in hex, followed by the value in JSON. Each digit of the hash selects a child. */
type Entry = string;

interface TrieNode {
  /** A random id that all nodes share. A node with another id is left over from before the index was dropped. */
  readonly epoch: string;
  /** The digits of the children that must exist. */
  readonly children: string;
  /** The entries, each preceded by a newline. A lookup searches this text, which is much faster than decoding a list. */
  readonly entries: string;
  readonly position: number;
}

const nodeCodec = message<TrieNode>("KeyIndexNode", {
  epoch: f.string(1),
  children: f.string(2),
  entries: f.string(3),
  position: f.uint32(4),
});

const hashKey = (key: Uint8Array) => bytesToHex(blake2b256("", key).subarray(0, 16));
const splitEntries = (text: string): Entry[] => text.split("\n").slice(1);
const joinEntries = (entries: Iterable<Entry>) => ["", ...entries].join("\n");

/**
 * Maps each key to a set of values. The owner derives the entries from a numbered sequence of items, such as payments,
 * and the index's *position* is the number of leading items that it covers. A damaged index drops itself, which resets
 * the position to 0, so a miss proves absence only for the items before the position. Methods throw the store's errors.
 */
export class KeyIndex {
  readonly #records: WalletRecords;
  readonly #kind: string;

  /** @param kind A record kind that only this index uses. */
  constructor(records: WalletRecords, kind: string) {
    this.#records = records;
    this.#kind = kind;
  }

  /**
   * Returns the values of each key, in no particular order, and the position up to which the result is complete. The
   * epoch changes whenever the index is dropped, and is undefined until the next `add`.
   */
  async find(
    keys: readonly Uint8Array[],
  ): Promise<{ values: string[][]; position: number; epoch?: string | undefined }> {
    const root = await this.#read("");
    const nodes = new Map<string, Promise<TrieNode | undefined>>();
    let isDamaged = false;
    const findValues = async (hash: string) => {
      const values = new Set<string>();
      for (let node = root, depth = 0; node !== undefined; depth++) {
        for (const rest of node.entries.split(`\n${hash}`).slice(1)) {
          values.add(String(JSON.parse(rest.split("\n", 1)[0]!)));
        }
        if (!node.children.includes(hash.charAt(depth))) break;
        const path = hash.slice(0, depth + 1);
        if (!nodes.has(path)) nodes.set(path, this.#read(path));
        node = await nodes.get(path);
        if (node?.epoch === root?.epoch) continue;
        isDamaged = true;
        break;
      }
      return [...values];
    };
    const values = await Promise.all(keys.map(hashKey).map(findValues));
    if (root === undefined || !isDamaged)
      return { values, position: root?.position ?? 0, epoch: root?.epoch };
    await this.#dropEpoch(root.epoch);
    return { values, position: 0 };
  }

  /**
   * Adds entries durably. Adding an entry again has no effect.
   *
   * @param covers The items, from `start` up to but excluding `end`, whose entries are all included. The position
   * advances to `end` if it had reached `start`.
   */
  async add(
    entries: readonly (readonly [key: Uint8Array, value: string])[],
    covers = { start: 0, end: 0 },
  ): Promise<void> {
    // Sorting confines each batch to a few subtrees.
    const remaining = entries.map(([key, value]) => hashKey(key) + JSON.stringify(value)).sort();
    let epoch: string | undefined;
    do {
      const batch = remaining.splice(0, BATCH_SIZE);
      const root = await this.#update("", (node = createNode(bytesToHex(systemRandom(8)))) => {
        // Earlier batches are lost if the index was dropped in between.
        const isComplete = remaining.length === 0 && (epoch ?? node.epoch) === node.epoch;
        const end = isComplete && node.position >= covers.start ? covers.end : 0;
        return { ...addEntries(node, batch), position: Math.max(node.position, end) };
      });
      epoch ??= root?.epoch;
      if (root !== undefined) await this.#spill("", root);
    } while (remaining.length > 0);
  }

  /** Empties the index. Its records are overwritten as it grows again. */
  async drop(): Promise<void> {
    await this.#update("", () => undefined);
  }

  /** Moves a full node's largest groups of entries to its children, until the rest fits. */
  async #spill(path: string, { epoch, entries: text, children }: TrieNode): Promise<void> {
    const entries = splitEntries(text);
    if (entries.length <= NODE_SIZE || path.length === MAX_DEPTH) return;
    const groups = [..."0123456789abcdef"]
      .map((digit) => ({ digit, group: entries.filter((entry) => entry[path.length] === digit) }))
      .sort((a, b) => b.group.length - a.group.length);
    const moved = new Set<string>();
    let digits = "";
    for (const { digit, group } of groups) {
      if (entries.length - moved.size <= NODE_SIZE) break;
      const child = await this.#update(path + digit, (node) => {
        if (node?.epoch === epoch) return addEntries(node, group);
        return children.includes(digit) ? node : addEntries(createNode(epoch), group);
      });
      if (child?.epoch !== epoch) return this.#dropEpoch(epoch);
      await this.#spill(path + digit, child);
      for (const entry of group) moved.add(entry);
      digits += digit;
    }
    await this.#update(path, (node) => {
      if (node?.epoch !== epoch) return node;
      const kept = joinEntries(splitEntries(node.entries).filter((entry) => !moved.has(entry)));
      return { ...node, children: [...new Set(node.children + digits)].join(""), entries: kept };
    });
  }

  async #dropEpoch(epoch: string): Promise<void> {
    await this.#update("", (root) => (root?.epoch === epoch ? undefined : root));
  }

  async #read(path: string): Promise<TrieNode | undefined> {
    const bytes = await this.#records.get(this.#kind, path);
    return bytes && nodeCodec.decode(bytes);
  }

  async #update(path: string, change: (node: TrieNode | undefined) => TrieNode | undefined) {
    let next: TrieNode | undefined;
    await this.#records.update(this.#kind, path, (bytes) => {
      next = change(bytes && nodeCodec.decode(bytes));
      return next && nodeCodec.encode(next);
    });
    return next;
  }
}

function createNode(epoch: string): TrieNode {
  return { epoch, children: "", entries: "", position: 0 };
}

function addEntries(node: TrieNode, added: readonly Entry[]): TrieNode {
  return { ...node, entries: joinEntries(new Set([...splitEntries(node.entries), ...added])) };
}
