import type { SgxLock, SourceLock } from "./lock-files.ts";

/** An input whose rebuilt value is not the locked one. A value is null if that side lacks the input. */
export interface Difference {
  readonly input: string;
  readonly expected: string | null;
  readonly actual: string | null;
}

type Inputs = Readonly<Record<string, string>>;
type Bundle = SourceLock["bundles"][string];

/** Returns the inputs that were changed, added or removed. */
export function compareInputs(expected: Inputs, actual: Inputs): Difference[] {
  return Object.keys({ ...expected, ...actual })
    .filter((input) => expected[input] !== actual[input])
    .map((input) => ({ input, expected: expected[input] ?? null, actual: actual[input] ?? null }));
}

/** Compares two bundles, and also their packages if the sources are available. */
export function compareBundles(expected: Bundle | undefined, actual: Bundle): Difference[] {
  const hasSources = Object.keys(actual.packages).length > 0;
  const listInputs = ({ sha256, securityVersion, packages }: Bundle): Inputs => ({
    ...(hasSources ? packages : {}),
    "security version": `${securityVersion}`,
    bundle: sha256,
  });
  return compareInputs(expected === undefined ? {} : listInputs(expected), listInputs(actual));
}

/** Compares the files, settings and MRENCLAVE of two builds. */
export function compareSgxLocks(expected: SgxLock, actual: SgxLock): Difference[] {
  return [
    ...compareInputs(expected.files, actual.files),
    ...compareInputs(expected.settings, actual.settings),
    ...compareInputs({ MRENCLAVE: expected.mrEnclave }, { MRENCLAVE: actual.mrEnclave }),
  ];
}
