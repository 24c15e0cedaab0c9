import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "./vector-sets.ts";
import { describeVectors } from "./vectors.ts";

const sources = globSync("**/*.test.ts", { cwd: import.meta.dirname })
  .map((path) => readFileSync(join(import.meta.dirname, path), "utf8"))
  .join("\n");

/** Returns the source code of all top-level suites that are declared with one of the given functions. */
function findSuites(...functions: readonly string[]): string {
  return sources.match(new RegExp(`^(${functions.join("|")})\\(.*?^\\}\\);`, "gms"))?.join("\n") ?? "";
}

describe("the reference's vectors", () => {
  const unconditional = findSuites("describe", "describeBothSets");

  test.each(referenceVectors.files())("%s has rows and is read by a suite that always runs", (path) => {
    expect(unconditional.includes(`"${path}"`), "no such suite reads this file").toBe(true);
    const names = referenceVectors.rows(path).map(({ name }) => name);
    expect(names.length).toBeGreaterThan(0);
    expect(new Set(names).size).toBe(names.length);
  });

  test("those suites skip nothing and need no third-party files", () => {
    expect(unconditional.match(/\b(skip|skipIf|runIf|(load|read)Vector\w+)[.(<].*/g)).toBeNull();
  });
});

describeVectors("the third-party vectors", (vectors) => {
  test("every file is read", () => {
    const files = vectors.files();
    const unread = files.filter((path) => {
      const subject = path.slice(0, path.indexOf("/") + 1);
      const name = path.slice(subject.length);
      if (sources.includes(`"${path}"`) || sources.includes(`"${name.replace(/\.jsonl$/, "")}"`))
        return false;
      // Binary files are referenced by a case list of the same subject.
      return !files
        .filter((list) => list.startsWith(subject) && list.endsWith(".json") && sources.includes(`"${list}"`))
        .some((list) => vectors.text(list).includes(`"${name}"`));
    });
    expect(unread).toEqual([]);
    expect(files.length).toBeGreaterThan(0);
  });
});
