import { computed, effect, type ReadonlySignal, signal } from "@preact/signals";
import { storedPreference, storePreference } from "./preferences.ts";

/** The supported languages. */
export const LANGUAGES = ["en", "de", "es", "fr", "pt"] as const;
export type Language = (typeof LANGUAGES)[number];

/** The name of each language in that language. */
export const LANGUAGE_NAMES: Readonly<Record<Language, string>> = {
  en: "English",
  de: "Deutsch",
  es: "Español",
  fr: "Français",
  pt: "Português",
};

/** A translation of `Messages`, with exactly the same keys and function parameters. */
export type Translated<Messages> = {
  readonly [Key in keyof Messages]: Messages[Key] extends string
    ? string
    : Messages[Key] extends (...values: infer Values) => infer Text
      ? (...values: Values) => Text extends string ? string : Text
      : Translated<Messages[Key]>;
};

/** The translated messages of one language, by section name. */
type Catalog = Readonly<Record<string, object>>;

/** For each language except English, a function that downloads an app's catalog. */
export type CatalogLoaders = Readonly<
  Record<Exclude<Language, "en">, () => Promise<{ readonly catalog: Catalog }>>
>;

const STORAGE_KEY = "language";
const selected = signal<{ readonly language: Language; readonly catalog: Catalog }>({
  language: "en",
  catalog: {},
});
let loaders: CatalogLoaders | undefined;
/** The most recently requested language. A slower download of an earlier choice must not replace it. */
let requested: Language = "en";

/** The selected language. */
export const language: ReadonlySignal<Language> = computed(() => selected.value.language);

/**
 * The locale for numbers and times. It uses the browser's regional variant of the language if there is one, such as
 * `en-GB`.
 */
export const locale: ReadonlySignal<string> = computed(() => {
  const current = selected.value.language;
  return navigator.languages?.find((tag) => languageOf(tag) === current && isValidLocale(tag)) ?? current;
});

/**
 * Registers an app's catalogs, and selects the saved language or else the browser's. Call it before the first render.
 * The app stays in English if the catalog cannot be downloaded.
 */
export async function initLanguage(catalogs: CatalogLoaders): Promise<void> {
  loaders = catalogs;
  const preferred = firstLanguage([storedPreference(STORAGE_KEY) ?? "", ...(navigator.languages ?? [])]);
  // English is built in, and the saved choice is kept for the next start.
  await select(preferred).catch(() => {});
}

/** Downloads a language, switches to it and saves the choice in this browser. Throws if the download fails. */
export async function chooseLanguage(value: Language): Promise<void> {
  await select(value);
  if (requested === value) storePreference(STORAGE_KEY, value);
}

async function select(value: Language): Promise<void> {
  requested = value;
  const { catalog = {} } = value === "en" || loaders === undefined ? {} : await loaders[value]();
  if (requested === value) selected.value = { language: value, catalog };
}

/** Returns the first supported language in `wanted`, a list of tags such as `de-AT`. Defaults to English. */
export function firstLanguage(wanted: readonly string[]): Language {
  return wanted.map(languageOf).find((name) => name !== undefined) ?? "en";
}

function languageOf(tag: string): Language | undefined {
  return LANGUAGES.find((name) => name === tag.toLowerCase().split("-")[0]);
}

/** Returns whether `Intl` accepts a tag. Some browsers report POSIX locale names, such as `en-US@posix`. */
function isValidLocale(tag: string): boolean {
  try {
    Intl.getCanonicalLocales(tag);
    return true;
  } catch {
    return false;
  }
}

/**
 * Defines a section's English messages. The returned object always resolves to the selected language, so a component
 * that reads `messages.title` re-renders when the language changes. Each entry is a string, a function or a nested group.
 *
 * @param section The key under which the app's catalogs hold the translations.
 */
export function defineMessages<const Messages extends object>(
  section: string,
  english: Messages,
): Translated<Messages> {
  const messages = {};
  for (const key of Object.keys(english)) {
    const get = () => Reflect.get(selected.value.catalog[section] ?? english, key);
    Object.defineProperty(messages, key, { enumerable: true, get });
  }
  return messages as Translated<Messages>;
}

if (globalThis.document !== undefined)
  effect(() => {
    document.documentElement.lang = language.value;
  });
