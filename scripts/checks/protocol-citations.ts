/**
 * Checks that protocol citations, such as "04 section 2.11", refer to parts and sections that exist in docs/protocol.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";

const CITATION = /\b(0\d) (?:sections? |§ ?)((?:\d+(?:\.\d+)*)(?:(?:, | and | to )[1-9]\d*(?:\.\d+)*)*)/g;
const DIRECTORIES = ["apps", "bench", "docs", "packages", "scripts", "test"];
const EXCLUDED = /(^|\/)(node_modules|gen|generated|dist)(\/|$)/;

/**
 * Returns the sections that `text` cites, including duplicates. Each has the format `part section`, such as "04 2.11".
 */
export function citedSections(text: string): string[] {
  // A citation can span several lines of a comment.
  const joined = text.replace(/\s*\n\s*(?:\*|\/\/)?\s*/g, " ");
  return [...joined.matchAll(CITATION)].flatMap(([, part, sections = ""]) =>
    (sections.match(/\d+(?:\.\d+)*/g) ?? []).map((section) => `${part} ${section}`),
  );
}

/** Returns the section numbers from the headings of a docs/protocol file. */
export function sectionsOf(markdown: string): string[] {
  return [...markdown.matchAll(/^#+ (\d+(?:\.\d+)*)[. ]/gm)].map((match) => match[1] ?? "");
}

/** Returns every citation in the repository that refers to a part or section missing from docs/protocol. */
export function brokenCitations(root: string): string[] {
  const directory = join(root, "docs/protocol");
  const known = new Set(
    readdirSync(directory)
      .filter((name) => /^0\d-/.test(name))
      .flatMap((name) =>
        sectionsOf(readFileSync(join(directory, name), "utf8")).map(
          (section) => `${name.slice(0, 2)} ${section}`,
        ),
      ),
  );
  return DIRECTORIES.flatMap((name) =>
    readdirSync(join(root, name), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && /\.(ts|md|mjs)$/.test(entry.name))
      .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll("\\", "/"))
      .filter((path) => !EXCLUDED.test(path))
      .flatMap((path) =>
        citedSections(readFileSync(join(root, path), "utf8"))
          .filter((section) => !known.has(section))
          .map((section) => `${path} cites ${section}`),
      ),
  );
}
