import { type ReadonlySignal, signal } from "@preact/signals";

/** Matches viewports wide enough to show details next to a list. */
const query = globalThis.matchMedia?.("(min-width: 75em)");
const matches = signal(query?.matches ?? false);
query?.addEventListener("change", () => {
  matches.value = query.matches;
});

export const isWideScreen: ReadonlySignal<boolean> = matches;
