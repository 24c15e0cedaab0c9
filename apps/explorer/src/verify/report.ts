/**
 * The result types of block verification. As in the explorer API, bytes are lowercase hex, numbers are decimal, and
 * fields have paths such as `header.parentId` and `outputs[2].targetKey`.
 */

/** The outcome of a check. `open` means that the available data is inconclusive, and `reason` explains why. */
export type Outcome = "holds" | "false" | "open";

/** A field's value in the block, paired with the computed or independently known value. */
export interface Comparison {
  readonly field: string;
  readonly stated: string;
  readonly found: string;
}

interface CheckOf<Subject extends string> {
  readonly subject: Subject;
  readonly outcome: Outcome;
  readonly compared: readonly Comparison[];
  readonly reason?: Reason;
}

/** The reason that a check failed or was inconclusive, if the comparisons do not explain it. */
type Reason =
  /** The previous block is not available. */
  | "noParent"
  /** Computing the Merkle root requires all earlier outputs. */
  | "needsAllOutputs"
  /** A key that is unique here could still appear in a block that is not available. */
  | "needsAllBlocks"
  /** The root element is empty, as it is in origin blocks and generated ledgers. */
  | "saysNothing"
  /** The file has unknown fields or a non-canonical field order. */
  | "unknownBytes"
  /** The enclave was simulated, so anyone could have created the evidence. */
  | "simulated"
  /** The processor had known vulnerabilities. */
  | "weakPlatform"
  /** The attestation collateral was out of date when the block was created. */
  | "staleStatements"
  | "missing";

/** Checks that the whole file decodes under the strict rules that nodes use. */
export interface FileCheck extends CheckOf<"file"> {
  readonly byteLength: number;
  /** The technical decoding error. */
  readonly refusal?: string;
}

export interface SignatureCheck extends CheckOf<"signature"> {
  /** The signature's source, or undefined for the signature in the file itself. */
  readonly source: string | undefined;
  readonly signer: string;
  readonly signature: string;
  /** The signed hash of the header. */
  readonly digest: string;
  /** The signing time in Unix seconds. The signature does not cover it. */
  readonly signedAt: string;
}

/** Checks a node's signed metadata. */
export interface MetadataCheck extends CheckOf<"metadata"> {
  readonly node: string;
  readonly nodeKey: string;
  readonly digest: string;
}

/** Checks the attestation evidence for the enclave that signs a node's blocks. */
export interface EvidenceCheck extends CheckOf<"evidence"> {
  readonly kind: "dcap" | "epid";
  readonly program: Program | undefined;
  /** The block-signing key that the enclave attests to. `isSigner` is true if it signed this block. */
  readonly signer: string | undefined;
  readonly isSigner: boolean;
  /** The processor's security status. `advisories` lists the advisories that applied to it. */
  readonly platform: string | undefined;
  readonly advisories: readonly string[];
  /** The time used for expiry checks, in Unix seconds, or undefined if no node recorded one. */
  readonly judgedAt: string | undefined;
  /** The verification error, with the failed step and the expected and actual values. */
  readonly refusal?: string;
}

export interface Program {
  readonly mrEnclave: string;
  readonly mrSigner: string;
  readonly productId: number;
  readonly securityVersion: number;
  readonly isDebug: boolean;
}

/** A duplicated key image or output public key. Each may appear only once in the chain. */
export interface RepeatedKey {
  readonly field: string;
  /** The index of the block that already contains the key. */
  readonly blockIndex: string;
}

export interface UniqueCheck extends CheckOf<"unique"> {
  readonly repeated: readonly RepeatedKey[];
}

export type HeaderCheck = CheckOf<"contents" | "id" | "parent" | "outputCount" | "rootElement" | "shown">;

export type Check = FileCheck | HeaderCheck | UniqueCheck | SignatureCheck | MetadataCheck | EvidenceCheck;

/**
 * The overall result. `verified` means that no check failed, the file, contents and ID are valid, and the block is
 * signed. `partly` means that no check failed but one of those conditions is unconfirmed.
 */
export type Verdict = "verified" | "false" | "partly";

/** An invalid field, with its correct value if known. */
export interface WrongField {
  readonly field: string;
  readonly stated?: string;
  readonly right?: string;
}

export interface BlockReport {
  readonly verdict: Verdict;
  readonly checks: readonly Check[];
  /** The invalid fields that could be identified. Empty unless the verdict is `false`. */
  readonly wrongFields: readonly WrongField[];
}

/**
 * Returns the verdict for a set of checks. It is `false` if any check failed, `verified` if the file, contents and ID
 * are valid and the block is signed, and `partly` otherwise.
 */
export function verdictOf(checks: readonly Check[]): Verdict {
  if (checks.some(({ outcome }) => outcome === "false")) return "false";
  const holds = (...subjects: Check["subject"][]) =>
    checks.some(({ subject, outcome }) => outcome === "holds" && subjects.includes(subject));
  const isWhole = holds("file") && holds("contents") && holds("id");
  return isWhole && holds("signature", "metadata") ? "verified" : "partly";
}
