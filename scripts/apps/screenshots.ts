/**
 * Takes screenshots of the apps' stories and reports their problems.
 *
 * - `node scripts/apps/screenshots.ts --only home --only pay/check` selects stories by name prefix. The default is all
 *   stories.
 * - `--languages de,en` uses the first language for all screenshots, and the second for an extra phone view. The
 *   `narrow` screenshot shows every listed language at 320 px.
 * - `--font-size 24` sets the browser's default font size.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { parseArgs } from "node:util";
import { LANGUAGES, type Language } from "@mobilecoin-ts/ui/i18n";
import { findChromium } from "../find-program.ts";
import { Gallery } from "./gallery/gallery.ts";
import { screenshotViews } from "./gallery/views.ts";

const root = join(import.meta.dirname, "../..");
const { values: options } = parseArgs({
  options: {
    only: { type: "string", multiple: true, default: [""] },
    languages: { type: "string", default: "en,de" },
    "font-size": { type: "string", default: "16" },
    to: { type: "string", default: join(root, ".state/screenshots") },
  },
});

const languages = options.languages.split(",").map(readLanguage);
const chromium = findChromium();
if (chromium === undefined) throw new Error("no Chromium found: set CHROMIUM_PATH");

const views = screenshotViews(languages);
await using gallery = await Gallery.open(chromium, views, Number(options["font-size"]));
const names = gallery.names.filter((name) => options.only.some((start) => name.startsWith(start)));
if (names.length === 0) throw new Error(`no matching story; available stories: ${gallery.names.join(", ")}`);
mkdirSync(options.to, { recursive: true });
let wrong = 0;
for (const name of names) {
  await gallery.show(name);
  for (const [view, screenshot] of await gallery.screenshots()) {
    const path = join(options.to, `${name.replaceAll("/", "-")}.${view}.png`);
    writeFileSync(path, screenshot);
  }
  const findings = await gallery.findings();
  wrong += findings.length;
  process.stdout.write(`${[name, ...findings].join("\n    ")}\n`);
}
process.stdout.write(
  `\n${names.length} stories in ${relative(process.cwd(), options.to)}, ${wrong === 0 ? "no serious problems" : `${wrong} problems`}\n`,
);

function readLanguage(text: string): Language {
  const language = LANGUAGES.find((name) => name === text);
  if (language === undefined) throw new Error(`--languages accepts ${LANGUAGES.join(", ")}, got ${text}`);
  return language;
}
