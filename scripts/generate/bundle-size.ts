/**
 * Fills in the size of the single-file SDK on the performance page. Nearly every commit changes that size by a few bytes,
 * so the page has a rounded figure, which stays until the size has moved away from it.
 */
import { gzipSync } from "node:zlib";
import { replaceGeneratedPart } from "../../deploy/generated-part.ts";
import { pageFile } from "../package/browser.ts";
import { oldestEngines, readManifest } from "../package/workspace.ts";

export const PERFORMANCE_PAGE = "docs/performance.md";

const STEP_KB = 5;
/** The relative error at which a figure is stale. It exceeds the rounding error, so a size between two steps fits both. */
const TOLERANCE = 0.015;
const STATED_SIZE = /^\| `lib\/sdk\/browser\.js` \|.*\| (\d+) KB \|$/m;

/** Bundles the single-file SDK as `npm run package` does, and returns its gzipped size in bytes. */
export async function measureSingleFile(root: string): Promise<number> {
  const code = await pageFile(root, oldestEngines(readManifest(root)));
  return gzipSync(code, { level: 9 }).length;
}

/**
 * Returns the page's text with a figure that describes a bundle of `bytes`.
 *
 * @throws Error if the page lacks the table's markers.
 */
export function buildPerformancePage(text: string, bytes: number): string {
  const actualKb = bytes / 1000;
  const statedKb = Number(STATED_SIZE.exec(text)?.[1] ?? 0);
  const isCurrent = Math.abs(statedKb / actualKb - 1) < TOLERANCE;
  const sizeKb = isCurrent ? statedKb : STEP_KB * Math.round(actualKb / STEP_KB);

  const table = [
    "| Bundle | Contents | Size with gzip |",
    "|---|---|---|",
    `| \`lib/sdk/browser.js\` | The single-file SDK, with its worker and kernel | ${sizeKb} KB |`,
  ];
  return replaceGeneratedPart(PERFORMANCE_PAGE, text, "table of sizes", table.join("\n"));
}
