import type { Property } from "../oracle/history.ts";

/** A known bug, as exact replacements in the current sources. */
export interface Mutation {
  readonly name: string;
  /** The property that the simulation must report as violated. */
  readonly violates: Property;
  /** Paths are relative to the repository root. */
  readonly edits: readonly { readonly file: string; readonly find: string; readonly replace: string }[];
}

export const MUTATIONS: readonly Mutation[] = [];
