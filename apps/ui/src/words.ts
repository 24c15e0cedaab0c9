import { computed, effect, type ReadonlySignal, signal } from "@preact/signals";
import { keepPreference, keptPreference } from "./preferences.ts";

/** The supported languages. */
export const LANGUAGES = ["en", "de"] as const;
export type Language = (typeof LANGUAGES)[number];

const STORAGE_KEY = "language";
const chosen = signal<Language>(
  firstLanguage([keptPreference(STORAGE_KEY) ?? "", ...(navigator.languages ?? [])]),
);

/** The selected language. */
export const language: ReadonlySignal<Language> = chosen;

/**
 * The locale for numbers and times. It uses the browser's regional variant of the language if there is one, such as
 * `en-GB`.
 */
export const locale: ReadonlySignal<string> = computed(
  () => navigator.languages?.find((tag) => languageOf(tag) === chosen.value) ?? chosen.value,
);

/** Switches the language immediately and saves it in this browser. */
export function chooseLanguage(value: Language): void {
  chosen.value = value;
  keepPreference(STORAGE_KEY, value);
}

/** Returns the first supported language in `wanted`, a list of tags such as `de-AT`. Defaults to English. */
export function firstLanguage(wanted: readonly string[]): Language {
  return wanted.map(languageOf).find((name) => name !== undefined) ?? "en";
}

function languageOf(tag: string): Language | undefined {
  return LANGUAGES.find((name) => name === tag.toLowerCase().split("-")[0]);
}

/** A translation of `Words`, with exactly the same keys and function parameters. */
export type Translated<Words> = {
  readonly [Key in keyof Words]: Words[Key] extends string
    ? string
    : Words[Key] extends (...values: infer Values) => infer Text
      ? (...values: Values) => Text extends string ? string : Text
      : Translated<Words[Key]>;
};

/**
 * Defines a directory's localized strings. The returned object always resolves to the selected language, so a component
 * that reads `words.title` re-renders when the language changes.
 *
 * Each entry is a string, a function or a nested group. `de` must have every key that `en` has.
 */
export function defineWords<const Words extends object>(languages: {
  readonly en: Words;
  readonly de: Translated<Words>;
}): Translated<Words> {
  const words = {};
  for (const key of Object.keys(languages.en) as (keyof Words)[])
    Object.defineProperty(words, key, { enumerable: true, get: () => languages[chosen.value][key] });
  return words as Translated<Words>;
}

if (globalThis.document !== undefined)
  effect(() => {
    document.documentElement.lang = chosen.value;
  });
