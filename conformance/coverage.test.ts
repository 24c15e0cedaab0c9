import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { REFERENCE_SUBJECTS, SUBJECTS } from "./subjects.ts";
import { publishedVectors, referenceVectors } from "./vectors.ts";

/** The only test file in this directory that reads no vectors. */
const READS_NOTHING = "coverage.test.ts";

const COLLECTIONS = [
  { name: "published vectors", vectors: publishedVectors, readers: SUBJECTS },
  { name: "vectors of the reference", vectors: referenceVectors, readers: REFERENCE_SUBJECTS },
];

const sourceOf = (testFile: string) => readFileSync(new URL(testFile, import.meta.url), "utf8");

/** Returns whether a test's source mentions the file, either by path or in a list by its name without the extension. */
function names(source: string, path: string): boolean {
  const stem = path.slice(path.indexOf("/") + 1).replace(/\.jsonl$/, "");
  return source.includes(`"${path}"`) || source.includes(`"${stem}"`);
}

test("every conformance test belongs to a subject", () => {
  const claimed = COLLECTIONS.flatMap(({ readers }) => [...readers.values()]).flatMap(({ tests }) => tests);
  const present = readdirSync(new URL(".", import.meta.url), { encoding: "utf8", recursive: true })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => path.endsWith(".test.ts"));
  expect(claimed.concat(READS_NOTHING).toSorted()).toEqual(present.toSorted());
});

for (const { name, vectors, readers } of COLLECTIONS) {
  vectors.describe(`${name}: every file is tested`, () => {
    const files = vectors.files();
    const subjects = [...new Set(files.map((path) => path.slice(0, path.indexOf("/"))))];

    test("the directories match the declared subjects", () => {
      expect(subjects.toSorted()).toEqual([...readers.keys()].toSorted());
    });

    for (const [subject, { tests }] of readers) {
      test(`${subject}: every file is read`, () => {
        const sources = tests.map(sourceOf).join("\n");
        const own = files.filter((path) => path.startsWith(`${subject}/`));
        const named = own.filter((path) => names(sources, path));
        // Binary files are referenced by the case list in the same directory.
        const lists = named.filter((path) => path.endsWith(".json")).map((path) => vectors.text(path));
        const listed = (path: string) =>
          lists.some((list) => list.includes(`"${path.slice(subject.length + 1)}"`));
        const unread = own.filter((path) => !named.includes(path) && !listed(path));
        expect(unread).toEqual([]);
        expect(own.length).toBeGreaterThan(0);
      });
    }
  });
}
