/** Copies the README's choices, picture and payment example into the site's landing page. */
import { posix } from "node:path";
import { LANDING_PAGE } from "../../.vitepress/pages.ts";
import { replaceGeneratedPart } from "./generated-part.ts";

/** Returns the landing page's text with the README's current parts. @throws Error if either page lacks a part. */
export function buildLandingPage(landing: string, readme: string): string {
  const choices = findInReadme(readme, /(?<=^\| I want to \|.*\n.*\n)(?:\|.*\n)+/m, 'the table "I want to"');
  const picture = findInReadme(readme, /!\[.*?\]\(docs\/images\/tour\.png\)/, "the image tour.png");
  const example = findInReadme(readme, /^```js\n[\s\S]*?^```$/m, "a js code block");

  // The site shows a list as columns, and stacks it on a phone.
  const list = choices.replace(/^\| (.+?) \| (.+) \|$/gm, "- $1\n\n  $2\n").trim();
  return Object.entries({ list: relink(list), picture: relink(picture), example }).reduce(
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
