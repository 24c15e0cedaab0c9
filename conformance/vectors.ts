// Declares test suites for the optional third-party vectors, and for subjects that are in both vector sets.
import { describe, test } from "vitest";
import { findVectorsDirectory } from "../apps/cli/src/commands/demo/vectors-directory.ts";
import { referenceVectors, type VectorRow, VectorSet } from "./vector-sets.ts";

const directory = findVectorsDirectory();
const thirdParty = directory === undefined ? undefined : new VectorSet(directory, { isCompressed: false });

/** Declares a suite that needs the third-party vectors, or one skipped test if they are missing. */
export function describeVectors(subject: string, define: (vectors: VectorSet) => void): void {
  if (thirdParty === undefined) {
    test(subject, ({ skip }) => skip("optional third-party vectors not found (set MOBILECOIN_VECTORS)"));
  } else {
    describe(subject, () => define(thirdParty));
  }
}

function requireThirdParty(): VectorSet {
  if (thirdParty === undefined)
    throw new Error("third-party vectors are optional: read them inside describeVectors()");
  return thirdParty;
}

/** Parses a `.jsonl` file of the third-party vectors. */
export function loadVectors<Row = VectorRow>(path: string): Row[] {
  return requireThirdParty().rows<Row>(path);
}

/** Parses a whole JSON file of the third-party vectors. */
export function loadVectorJson<Value>(path: string): Value {
  return JSON.parse(readVectorText(path)) as Value;
}

export function readVectorText(path: string): string {
  return requireThirdParty().text(path);
}

export function readVectorBytes(path: string): Uint8Array {
  return requireThirdParty().bytes(path);
}

/** Declares a suite for the reference's vectors, and repeats it for the third-party vectors if they are available. */
export function describeBothSets(subject: string, define: (vectors: VectorSet) => void): void {
  describe(`reference: ${subject}`, () => define(referenceVectors));
  if (thirdParty !== undefined) describeVectors(subject, define);
}
