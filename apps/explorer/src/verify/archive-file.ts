import { equalBytes } from "@mobilecoin-ts/crypto";
import {
  type BlockData,
  blockDataCodec,
  decodeArchiveBlock,
  encodeArchiveBlock,
  LedgerError,
} from "@mobilecoin-ts/ledger";
import { f, message, WireError } from "@mobilecoin-ts/wire";
import { ArchiveBlockSchema } from "@mobilecoin-ts/wire/gen/blockchain_pb";
import { checkFieldCount, ORIGIN_LIMIT } from "@mobilecoin-ts/wire/limits";
import { fieldName } from "./field-names.ts";
import type { FileCheck, WrongField } from "./report.ts";

/** The codec for an archive block, which wraps the fields of `BlockData`. It validates only lengths. */
const archiveBlockCodec = message<{ readonly data: BlockData | undefined }>("ArchiveBlock", {
  data: f.message(1, blockDataCodec, { optional: true }),
});

const mergedFileCodec = message<{ readonly blocks: readonly Uint8Array[] }>("ArchiveBlocks", {
  blocks: f.repeatedBytes(1),
});

/** The result of decoding a single-block file. */
export interface ReadFile {
  readonly data: BlockData | undefined;
  readonly check: FileCheck;
  /** The field that failed to decode, if known. */
  readonly wrongField: WrongField | undefined;
}

/** Decodes an archive block without validating it. Validation is left to the other checks. */
export function readArchiveBlock(bytes: Uint8Array): ReadFile {
  const check = { subject: "file", compared: [], byteLength: bytes.length } as const;
  try {
    checkFieldCount(ArchiveBlockSchema, bytes, ORIGIN_LIMIT);
    const { data } = archiveBlockCodec.decode(bytes, { form: "wire" });
    if (data === undefined) {
      return { data, check: { ...check, outcome: "false", reason: "missing" }, wrongField: undefined };
    }
    const isWhole = equalBytes(encodeArchiveBlock(data), bytes);
    return {
      data,
      check: isWhole ? { ...check, outcome: "holds" } : { ...check, outcome: "open", reason: "unknownBytes" },
      wrongField: undefined,
    };
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    const field = fieldName(error.path);
    return {
      data: undefined,
      check: { ...check, outcome: "false", refusal: error.message },
      wrongField: field === "" ? undefined : { field },
    };
  }
}

/**
 * Returns the error that a node's strict decoding would raise, such as an invalid curve point or an unsatisfiable
 * quorum set.
 */
export function strictDecodeError(
  bytes: Uint8Array,
): { readonly refusal: string; readonly field: string | undefined } | undefined {
  try {
    decodeArchiveBlock(bytes);
    return undefined;
  } catch (error) {
    if (error instanceof LedgerError && "field" in error.data) {
      return { refusal: error.message, field: fieldName(String(error.data.field)) };
    }
    if (error instanceof LedgerError || error instanceof WireError) {
      return { refusal: error.message, field: undefined };
    }
    throw error;
  }
}

/** The nesting depth of the first block ID in a single-block file and in a merged file. */
const ID_DEPTH = { single: 4, merged: 5 } as const;

/**
 * Splits a single-block or merged file into archive blocks. A corrupted file is returned unchanged so that the
 * corruption can be reported.
 */
export function splitArchiveFile(bytes: Uint8Array): readonly Uint8Array[] {
  if (nesting(bytes) !== ID_DEPTH.merged) return [bytes];
  try {
    return mergedFileCodec.decode(bytes, { form: "wire" }).blocks;
  } catch (error) {
    if (error instanceof WireError) return [bytes];
    throw error;
  }
}

/** Counts the nested field-1 messages at the start of the file, down to the first block's 32-byte ID. */
function nesting(bytes: Uint8Array): number {
  let depth = 0;
  let at = 0;
  while (bytes[at] === 0x0a && depth <= ID_DEPTH.merged) {
    depth += 1;
    at += 1;
    const isId = bytes[at] === 32;
    while ((bytes[at] ?? 0) >= 0x80) at += 1;
    at += 1;
    if (isId) break;
  }
  return depth;
}
