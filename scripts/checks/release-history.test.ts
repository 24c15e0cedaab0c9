import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PAGES, root } from "../../.vitepress/pages.ts";
import { RELEASES } from "../release/releases.ts";

const HISTORY_PAGES = ["CHANGELOG.md", "SECURITY.md"];

/** The minor numbers of the recorded releases and of the next one. */
const MINORS = Array.from({ length: RELEASES.length + 1 }, (_, index) => index + 1).join("|");
/** A number that can be one of our versions. Amounts such as 0.0004 and addresses such as 0.0.0.0 are not. */
const VERSION = String.raw`(?<![\w.,$-])v?0\.(?:${MINORS})(?:\.\d+)?(?![\w%×]|\.\d)`;
const UNIT =
  "(?:[mµun]?s|seconds?|minutes?|hours?|days?|[kKMGT]i?B|[kM]bit|MOB|eUSD|cores?|CPUs?|times|percent|million|per|%)";
/** A version that no unit follows, even at the end of a range such as "0.9 to 1.4 s". */
const RELEASE = String.raw`${VERSION}(?!(?:\s+(?:to|and|or)\s+[\d.]+)?\s*${UNIT}(?!\w))`;

const HISTORY = new RegExp(
  [
    String.raw`\b(?:releases?|before|since|until|up\s+to|(?:older|newer|earlier|later)\s+than)\s+${RELEASE}`,
    String.raw`\b(?:added|removed|fixed|changed|introduced|new)\s+in\s+${RELEASE}`,
    String.raw`\b(?:charts?|images?|nodes?|hosts?|servers?|stores?|manuals?|guides?)\s+(?:of|from)\s+${RELEASE}`,
    String.raw`${RELEASE}(?:'s\b|\s+(?:or|and)\s+(?:earlier|older|later|newer)\b)`,
  ].join("|"),
  "gi",
);

/** Returns the phrases that refer to one of this project's releases. */
function findHistory(text: string): string[] {
  return text.match(HISTORY) ?? [];
}

test.each([
  "Release 0.2 stored it.",
  "It ran against releases 0.8 and 0.9.",
  "If you run 0.8 or earlier, stop it.",
  "Wallets of 0.12 and later follow blocks.",
  "A store from before 0.9 lacks it.",
  "Skip this step for images before\n0.8.",
  "Use no chart older than 0.8.0.",
  "Up to 0.11, it paid twice.",
  "It was added in 0.4.",
  "Nodes of 0.6 store no votes.",
  "Keep using 0.12's playbook.",
])("%j describes a release", (text) => {
  expect(findHistory(text)).toHaveLength(1);
});

test.each([
  "The fee is up to 0.0004 MOB.",
  "Pay up to 0.5 MOB, or 0.25 eUSD.",
  "It responds before 0.9 seconds have passed.",
  "A payment takes up to 0.9 to 1.4 s.",
  "It uses up to 0.5% of the memory, and up to 0.33 KB.",
  "Listen on 0.0.0.0 until 10.0.0.1 responds.",
  "It needs release 7.0 or later, and Node.js 26.13.1 or newer.",
  "React Native 0.88 and later need no flag.",
  "Install mobilecoin-ts-0.13.0.tgz.",
])("%j describes no release", (text) => {
  expect(findHistory(text)).toEqual([]);
});

test("only the changelog and the security advisories describe earlier releases", () => {
  const found = PAGES.filter((page) => !HISTORY_PAGES.includes(page)).flatMap((page) =>
    findHistory(readFileSync(join(root, page), "utf8")).map((phrase) => `${page}: ${phrase}`),
  );
  expect(found).toEqual([]);
});
