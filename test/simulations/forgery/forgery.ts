import type { Draft } from "./draft.ts";
import type { Variant } from "./variants.ts";

/** A way to break exactly one rule. */
export interface Forgery {
  /** The code of the innermost error that rejects the transaction. */
  readonly error: string;
  /** The enclave's result, if one of its own checks comes first. */
  readonly enclaveError?: string;
  /** Whether only the enclave enforces the rule. `error` is then the enclave's result. */
  readonly isEnclaveRule?: boolean;
  /** The conditions that a variant must meet. */
  readonly needs?: readonly Condition[];
  /** The number of variants that the tests run. The default is 3, which covers each position. */
  readonly samples?: number;
  /** The number of those variants that the tests also verify in a batch and in the enclave. The nightly run does so for all. */
  readonly fullSamples?: number;
  readonly forge: (draft: Draft) => void;
  /** Edits a second transaction, which is submitted together with the first. */
  readonly forgeSecond?: (draft: Draft) => void;
}

/** Forgeries, keyed by a description of the defect. */
export type Forgeries = Readonly<Record<string, Forgery>>;

type Condition = (variant: Variant) => boolean;

export const since =
  (first: number): Condition =>
  ({ version }) =>
    version >= first;
export const before =
  (limit: number): Condition =>
  ({ version }) =>
    version < limit;
export const isOrdinary: Condition = ({ ring }) => ring === "ordinary";
export const hasRules: Condition = ({ ring }) => ring !== "ordinary";
export const isWholeFill: Condition = ({ ring }) => ring === "presigned";
export const isPartialFill: Condition = ({ ring }) => ring === "partial fill";
export const isMixed: Condition = ({ tokens }) => tokens === "mixed";
export const hasOneToken: Condition = ({ tokens }) => tokens !== "mixed";

/** Returns one forgery for each entry of a table. The entry's key replaces `%s` in the name. */
export function forgeEach<T>(
  name: string,
  table: Readonly<Record<string, T>>,
  create: (entry: T) => Forgery,
): Forgeries {
  return Object.fromEntries(
    Object.entries(table).map(([key, entry]) => [name.replace("%s", key), create(entry)]),
  );
}
