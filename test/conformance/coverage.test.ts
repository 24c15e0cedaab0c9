import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { referenceVectors } from "./vector-sets.ts";

const sources = globSync("**/*.test.ts", { cwd: import.meta.dirname, exclude: ["upstream"] })
  .map((path) => readFileSync(join(import.meta.dirname, path), "utf8"))
  .join("\n");

/** The source code of all top-level suites that have no condition. */
const unconditional = sources.match(/^describe\(.*?^\}\);/gms)?.join("\n") ?? "";

describe("the reference's vectors", () => {
  test.each(referenceVectors.files())("%s has rows and is read by a suite that always runs", (path) => {
    expect(unconditional.includes(`"${path}"`), "no such suite reads this file").toBe(true);
    const names = referenceVectors.rows(path).map(({ name }) => name);
    expect(names.length).toBeGreaterThan(0);
    expect(new Set(names).size).toBe(names.length);
  });

  test("those suites skip nothing", () => {
    expect(unconditional.match(/\b(skip|skipIf|runIf)[.(<].*/g)).toBeNull();
  });
});
