import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import {
  type Block,
  type BlockContents,
  type BlockData,
  blockContentsCodec,
  blockContentsHash,
  blockIdOf,
  isBlockIdValid,
} from "@mobilecoin-ts/ledger";
import { MAX_BLOCK_VERSION } from "@mobilecoin-ts/transaction";
import { changedBit } from "./changed-bit.ts";
import { fieldName } from "./field-names.ts";
import { agrees } from "./header-checks.ts";
import type { Check, WrongField } from "./report.ts";

const HEADER_TRIES = 2_000;
/**
 * The maximum number of bytes to hash while searching for a flipped bit in the block contents. Hashing this many bytes
 * takes about three seconds, and is enough for a block with a dozen outputs.
 */
const MAX_HASHED_BYTES = 60_000_000;

/**
 * Returns the invalid fields of a block that failed a check. The fields are identified as precisely as the block's
 * hashes allow.
 */
export function wrongFields({ block, contents }: BlockData, checks: readonly Check[]): WrongField[] {
  const wrong = (...subjects: Check["subject"][]) =>
    checks.filter(({ subject, outcome }) => outcome === "false" && subjects.includes(subject));
  const found: WrongField[] = [];
  const header = wrong("id").length > 0 ? wrongHeaderField(block, contents) : undefined;
  if (header !== undefined) found.push(header);
  if (wrong("contents").length > 0 && header?.field !== "header.contentsHash") {
    found.push(wrongContents(contents, block.contentsHash));
  }
  for (const { compared } of wrong("parent", "outputCount", "rootElement", "shown")) {
    for (const comparison of compared.filter((one) => !agrees(one))) {
      const { field, stated, found: right } = comparison;
      if (!found.some((known) => known.field === field)) found.push({ field, stated, right });
    }
  }
  for (const check of checks) {
    if (check.subject === "unique") found.push(...check.repeated.map(({ field }) => ({ field })));
  }
  // A modified header invalidates every signature, so report the signatures as invalid only if the header is intact.
  if (header === undefined) {
    found.push(...wrong("signature", "metadata", "evidence").map(({ subject }) => ({ field: subject })));
  }
  return found;
}

/**
 * Returns the header field that makes the block ID valid when it is corrected. If no single field does, reports the
 * whole header as invalid.
 */
function wrongHeaderField(block: Block, contents: BlockContents): WrongField {
  const contentsHash = blockContentsHash(contents);
  if (isBlockIdValid({ ...block, contentsHash })) {
    return {
      field: "header.contentsHash",
      stated: bytesToHex(block.contentsHash),
      right: bytesToHex(contentsHash),
    };
  }
  const version = Array.from({ length: MAX_BLOCK_VERSION + 1 }, (_, known) => known).find((known) =>
    isBlockIdValid({ ...block, version: known }),
  );
  if (version !== undefined) {
    return { field: "header.version", stated: `${block.version}`, right: `${version}` };
  }
  const { id, version: _, ...rest } = block;
  const inFields = changedBit(
    rest,
    (fields) => equalBytes(blockIdOf({ ...block, ...fields }), id),
    HEADER_TRIES,
  );
  if (inFields !== undefined) return { ...inFields, field: fieldName(`block.${inFields.field}`) };
  const right = blockIdOf(block);
  return differentBits(id, right) === 1
    ? { field: "header.id", stated: bytesToHex(id), right: bytesToHex(right) }
    : { field: "header" };
}

function differentBits(a: Uint8Array, b: Uint8Array): number {
  return a.reduce((sum, byte, i) => sum + (byte ^ b[i]!).toString(2).replaceAll("0", "").length, 0);
}

function wrongContents(contents: BlockContents, hash: Uint8Array): WrongField {
  const size = blockContentsCodec.encode(contents).length;
  const holds = (candidate: BlockContents) => equalBytes(blockContentsHash(candidate), hash);
  const changed = changedBit(contents, holds, MAX_HASHED_BYTES / size);
  return changed === undefined ? { field: "contents" } : { ...changed, field: fieldName(changed.field) };
}
