import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";

const ROOT = new URL("../../../", import.meta.url);

/** A known bug, expressed as exact text replacements in the current sources. */
export interface Mutation<Property extends string = string> {
  readonly name: string;
  /** The property that the simulation must report as violated. */
  readonly violates: Property;
  /** The seeds to try, if only these can reveal the bug. */
  readonly seeds?: readonly number[];
  /** The replacements to apply. Paths are relative to the repository root. */
  readonly edits: readonly { readonly file: string; readonly find: string; readonly replace: string }[];
}

/**
 * Returns the mutated source of each file that a mutation edits, keyed by file URL. Files on disk are not changed.
 *
 * @throws Error if the text to replace does not occur exactly once
 */
export function mutatedSources({ name, edits }: Mutation): Map<string, string> {
  const sources = new Map<string, string>();
  for (const { file, find, replace } of edits) {
    const url = new URL(file, ROOT);
    const parts = (sources.get(url.href) ?? readFileSync(url, "utf8")).split(find);
    if (parts.length !== 2) {
      throw new Error(
        `mutation ${name} no longer applies: expected 1 occurrence of ${JSON.stringify(find)} in ${file}, ` +
          `found ${parts.length - 1}; update it in the simulation's mutations.ts`,
      );
    }
    sources.set(url.href, parts.join(replace));
  }
  return sources;
}

/** Makes this thread load mutated sources from now on. Throws the same errors as `mutatedSources`. */
export function applyMutation(mutation: Mutation): void {
  const sources = mutatedSources(mutation);
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      const source = sources.get(url);
      return source === undefined ? loaded : { ...loaded, source };
    },
  });
}
