import { bytesToHex, compareBytes, hexToBytes } from "@mobilecoin-ts/crypto";
import { base64, base64nopad, base64url, base64urlnopad } from "@scure/base";
import type * as Api from "../api-types.ts";
import type { ExplorerContext } from "../explorer-context.ts";
import type { Place } from "../index/explorer-index.ts";

const KEY_LENGTH = 32;
/** The tag and length that precede a key in its protobuf message, which the wallet service returns for many keys. */
const PROTOBUF_PREFIX = Uint8Array.of(0x0a, KEY_LENGTH);
const MAX_U64 = 2n ** 64n - 1n;
/**
 * The maximum number of search candidates to look up for a 12-byte hash prefix. There is normally only one candidate,
 * unless an attacker has deliberately created a collision.
 */
const MAX_CANDIDATES = 32;

type Understood =
  | { readonly kind: "number"; readonly value: bigint }
  | { readonly kind: "bytes"; readonly value: Uint8Array };

/** Finds blocks, outputs and key images by index, hash or key, accepting commonly pasted formats. */
export function search(context: ExplorerContext, query: string): Api.SearchAnswer {
  const parsed = parseQuery(query);
  if (parsed === undefined) return { understood: null, results: [] };
  if (parsed.kind === "number") {
    const blockIndex = `${parsed.value}`;
    const exists = parsed.value < context.blockCount();
    return { understood: blockIndex, results: exists ? [{ kind: "block", by: "index", blockIndex }] : [] };
  }
  return { understood: bytesToHex(parsed.value), results: findByHash(context, parsed.value) };
}

/** Parses a query as a block index or as a 32-byte key, which may be wrapped in a protobuf message. */
function parseQuery(query: string): Understood | undefined {
  const text = query.replace(/[\s"'`]/g, "");
  const digits = text.replace(/^#/, "").replace(/(?<=\d)[.,_](?=\d{3}(?!\d))/g, "");
  if (/^\d{1,20}$/.test(digits)) {
    const value = BigInt(digits);
    return value <= MAX_U64 ? { kind: "number", value } : undefined;
  }
  for (const bytes of decodeBytes(text)) {
    if (bytes.length === KEY_LENGTH) return { kind: "bytes", value: bytes };
    if (compareBytes(bytes.subarray(0, -KEY_LENGTH), PROTOBUF_PREFIX) === 0)
      return { kind: "bytes", value: bytes.slice(-KEY_LENGTH) };
  }
  return undefined;
}

/** Yields each valid decoding of a string as hex, a JSON array of bytes or base64. */
function* decodeBytes(text: string): Generator<Uint8Array> {
  const hex = text.replace(/^0x/i, "").replace(/[:\-.]/g, "");
  if (/^(?:[0-9a-f]{2})+$/i.test(hex)) yield hexToBytes(hex);
  const numbers = /^\[(\d+(?:,\d+)*)\]$/.exec(text)?.[1]?.split(",").map(Number);
  if (numbers?.every((value) => value <= 0xff)) yield Uint8Array.from(numbers);
  for (const coding of [base64, base64nopad, base64url, base64urlnopad]) {
    try {
      yield coding.decode(text);
    } catch {
      // Try the next encoding.
    }
  }
}

function findByHash(context: ExplorerContext, bytes: Uint8Array): Api.SearchResult[] {
  const ledger = context.ledger();
  const known = context.blockCount();
  const results: Api.SearchResult[] = [];
  const output = ledger.txOutIndexByPublicKey(bytes);
  if (output !== undefined) results.push(outputResult(context, output, "publicKey"));
  const spentIn = ledger.keyImageBlockIndex(bytes);
  if (spentIn !== undefined) results.push({ kind: "keyImage", by: "keyImage", blockIndex: `${spentIn}` });
  for (const location of context.index.places(bytes, MAX_CANDIDATES)) {
    const result = resultAt(context, location, bytes);
    if (result !== undefined) results.push(result);
  }
  // Hide results from blocks that are in the ledger but not yet indexed.
  return results.filter(({ blockIndex }) => BigInt(blockIndex) < known);
}

/**
 * Checks a search candidate against the ledger. This is necessary because the index stores only a prefix of each hash.
 */
function resultAt(
  context: ExplorerContext,
  { kind, index }: Place,
  bytes: Uint8Array,
): Api.SearchResult | undefined {
  const ledger = context.ledger();
  if (kind === "targetKey") {
    if (compareBytes(ledger.txOut(index).targetKey, bytes) !== 0) return undefined;
    return outputResult(context, index, "targetKey");
  }
  const { id, contentsHash } = ledger.block(index);
  if (compareBytes(kind === "blockId" ? id : contentsHash, bytes) !== 0) return undefined;
  return { kind: "block", by: kind === "blockId" ? "id" : "contentsHash", blockIndex: `${index}` };
}

function outputResult(
  { ledger }: ExplorerContext,
  outputIndex: bigint,
  by: "publicKey" | "targetKey",
): Api.SearchResult {
  return {
    kind: "output",
    by,
    blockIndex: `${ledger().blockIndexOfTxOut(outputIndex)}`,
    outputIndex: `${outputIndex}`,
    publicKey: bytesToHex(ledger().txOut(outputIndex).publicKey),
  };
}
