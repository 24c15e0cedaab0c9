import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Block } from "@mobilecoin-ts/explorer-api/types";
import type { BlockData } from "@mobilecoin-ts/ledger";
import { readArchiveBlock, strictDecodeError } from "./archive-file.ts";
import { evidenceCheck } from "./evidence-check.ts";
import { type Before, headerChecks } from "./header-checks.ts";
import { type BlockReport, type Check, verdictOf, type WrongField } from "./report.ts";
import { shownCheck, signaturesShown } from "./shown-check.ts";
import { type ExternalSignature, metadataCheck, signatureChecks } from "./signature-checks.ts";
import { wrongFields } from "./wrong-fields.ts";

/** Another node's copy of the block, with that node's signature and metadata. */
interface ArchiveCopy {
  /** The URL of the archive that served the copy. */
  readonly source: string;
  readonly bytes: Uint8Array;
}

export interface BlockToCheck extends Before {
  /** A single-block archive file. */
  readonly bytes: Uint8Array;
  readonly copies?: readonly ArchiveCopy[];
  /**
   * The server's description of the block. Its signatures are verified, and its other fields are compared with the
   * file.
   */
  readonly shown?: Block | undefined;
  /** Signatures of the block from other sources. */
  readonly signatures?: readonly ExternalSignature[];
}

/** The check results, before invalid fields are located. */
export interface Checks {
  /** The decoded block, or undefined if the file cannot be decoded. */
  readonly data: BlockData | undefined;
  readonly checks: readonly Check[];
  /** The fields named by decoding errors. */
  readonly refused: readonly WrongField[];
}

/** Checks an archive block against its own hashes and signatures. */
export function checksOf({ bytes, copies = [], shown, signatures = [], ...before }: BlockToCheck): Checks {
  const { data, check: file, wrongField } = readArchiveBlock(bytes);
  if (data === undefined) {
    return { data, checks: [file], refused: wrongField === undefined ? [] : [wrongField] };
  }
  const { block, contents } = data;
  const nodes = [data, ...copies.flatMap((copy) => readArchiveBlock(copy.bytes).data ?? [])];
  const elsewhere = copies.flatMap(({ source }, i) => {
    const signature = nodes[i + 1]?.signature;
    return signature === undefined ? [] : [{ ...signature, source }];
  });
  const checks: Check[] = [
    ...headerChecks(block, contents, before),
    ...(shown === undefined ? [] : [shownCheck(data, shown)]),
    ...signatureChecks(block, data.signature, [
      ...elsewhere,
      ...signatures,
      ...(shown === undefined ? [] : signaturesShown(shown)),
    ]),
    ...distinctNodes(nodes).flatMap((node) => nodeChecks(block, node)),
  ];
  // Nodes also reject malformed data that is correctly hashed and signed, so decode strictly if all else passed.
  const strict = checks.some(({ outcome }) => outcome === "false") ? undefined : strictDecodeError(bytes);
  if (strict === undefined) return { data, checks: [file, ...checks], refused: [] };
  const refusedFile = { ...file, outcome: "false", refusal: strict.refusal } as const;
  return {
    data,
    checks: [refusedFile, ...checks],
    refused: strict.field === undefined ? [] : [{ field: strict.field }],
  };
}

/** Removes copies with missing or duplicate metadata. Duplicates occur because archives mirror each other's files. */
function distinctNodes(nodes: readonly BlockData[]): BlockData[] {
  const seen = new Set<string>();
  return nodes.filter(({ metadata }) => {
    const signature = metadata && bytesToHex(metadata.signature);
    if (signature === undefined || seen.has(signature)) return false;
    seen.add(signature);
    return true;
  });
}

/** Checks one node's metadata and attestation evidence. */
function nodeChecks(block: BlockData["block"], { signature, metadata }: BlockData): Check[] {
  if (metadata === undefined) return [];
  const evidence = metadata.contents.attestationEvidence;
  return [
    metadataCheck(block, metadata),
    ...(evidence === undefined ? [] : [evidenceCheck(evidence, signature?.signer, signature?.signedAt)]),
  ];
}

/** Checks a block and returns a report with the verdict and any invalid fields. */
export function checkBlock(block: BlockToCheck): BlockReport {
  return reportOf(checksOf(block));
}

export function reportOf({ data, checks, refused }: Checks): BlockReport {
  const verdict = verdictOf(checks);
  const found = verdict === "false" && data !== undefined ? wrongFields(data, checks) : [];
  return { verdict, checks, wrongFields: [...found, ...refused] };
}
