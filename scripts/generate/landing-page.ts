/** Copies the README's summary, choices, picture and payment example into the site's landing page. */
import { posix } from "node:path";
import { LANDING_PAGE } from "../../.vitepress/pages.ts";
import { replaceGeneratedPart } from "../../deploy/generated-part.ts";

/** Returns the landing page's text with the README's current parts. @throws Error if either page lacks a part. */
export function buildLandingPage(landing: string, readme: string): string {
  const summary = findInReadme(readme, /(?<=^# .*\n\n)(?:.+\n)+/, "a paragraph after the title");
  const choices = findInReadme(readme, /(?<=^\| I want to \|.*\n.*\n)(?:\|.*\n)+/m, 'the table "I want to"');
  const picture = findInReadme(readme, /!\[.*?\]\(docs\/images\/tour\.png\)/, "the image tour.png");
  const example = findInReadme(readme, /^```js\n[\s\S]*?^```$/m, "a js code block");
  const note = findInReadme(readme, /^This program forgets[^.]*\.[\s\S]*?\.(?=\s)/m, "the example's limits");

  // The site shows a list as columns, and stacks it on a phone.
  const list = choices.replace(/^\| (.+?) \| (.+) \|$/gm, "- $1\n\n  $2\n").trim();
  const parts = {
    summary: relink(summary.trim()),
    list: relink(list),
    picture: relink(picture),
    example: `${example}\n\n${relink(note)}`,
  };
  return Object.entries(parts).reduce(
    (text, [part, content]) => replaceGeneratedPart(LANDING_PAGE, text, part, content),
    landing,
  );
}

function findInReadme(readme: string, pattern: RegExp, description: string): string {
  const match = pattern.exec(readme);
  if (match === null) throw new Error(`README.md: expected ${description}, which ${LANDING_PAGE} shows`);
  return match[0];
}

/** Returns a part of the README with its links relative to the landing page. */
function relink(text: string): string {
  return text.replace(/(?<=\]\()(?![a-z]+:)([^)#]*)/g, (path) =>
    posix.relative(posix.dirname(LANDING_PAGE), path || "README.md"),
  );
}
