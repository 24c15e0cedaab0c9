import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import type * as Api from "../api-types.ts";
import type { ExplorerContext } from "../explorer-context.ts";
import type { Place } from "../index/explorer-index.ts";
import { parseQuery } from "./search-query.ts";

/**
 * The maximum number of search candidates to look up for a 12-byte hash prefix. There is normally only one candidate,
 * unless an attacker has deliberately created a collision.
 */
const MAX_CANDIDATES = 32;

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
