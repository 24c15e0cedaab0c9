import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { brokenCitations, citedSections, sectionsOf } from "./protocol-citations.ts";

describe("protocol citations", () => {
  test.each([
    ["(04 section 2.11)", ["04 2.11"]],
    ["02 sections 2.8 to 2.17, 2.21 and 3", ["02 2.8", "02 2.17", "02 2.21", "02 3"]],
    ["03 section 2.11, 04 section 2.15", ["03 2.11", "04 2.15"]],
    [" * see 05\n * section 5.2.", ["05 5.2"]],
    ["section 2.1 of 2026", []],
  ])("are found in %j", (text, sections) => {
    expect(citedSections(text)).toEqual(sections);
  });

  test("are found even if the repository does not contain the part", () => {
    // Interpolate the part so that the repository check does not flag this file.
    for (const part of ["08", "09"]) expect(citedSections(`${part} section 2.5`)).toEqual([`${part} 2.5`]);
  });

  test("are checked against headings", () => {
    expect(sectionsOf("# 1 Scope\n## 2.1 Points [V]\nsee 2.2\n### 2.1.1 More\n")).toEqual([
      "1",
      "2.1",
      "2.1.1",
    ]);
  });

  test("all resolve", () => {
    expect(brokenCitations(fileURLToPath(new URL("../..", import.meta.url)))).toEqual([]);
  });
});
