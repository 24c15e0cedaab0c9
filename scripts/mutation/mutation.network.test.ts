import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { MutantTester } from "./mutant-tester.ts";
import { createMutants } from "./mutants.ts";
import { TestProcess } from "./test-process.ts";

const SOURCE = `const ROLE = "admin";
export function isAllowed(role: string, isActive: boolean) { return isActive && role === ROLE; }
export function fail() { throw new Error("some message"); }
export function count(n: number) { let i = 0; while (i !== n) i++; return i; }
`;

const directory = realpathSync(mkdtempSync(join(tmpdir(), "mutation-")));
const source = join(directory, "rules.ts");
writeFileSync(source, SOURCE);
afterAll(() => rmSync(directory, { recursive: true }));

function writeTests(name: string, body: string): string {
  const path = join(directory, `${name}.test.ts`);
  const imports = `import { expect, test } from "${import.meta.resolve("vitest")}"; import * as rules from "./rules.ts";`;
  writeFileSync(path, imports + body);
  return path;
}

test("reports only the untested mutants, despite top-level code, infinite loops and order-dependent tests", async () => {
  const tests = writeTests(
    "rules",
    `let isActive = false;
    test("counts", () => { isActive = true; expect(rules.count(2)).toBe(2); });
    test("roles", () => expect(["admin", "guest"].map((role) => rules.isAllowed(role, isActive))).toEqual([true, false]));`,
  );
  const { mutants, sources } = await createMutants([directory]);
  using testProcess = new TestProcess(sources);
  const tester = new MutantTester(testProcess, mutants);
  await tester.addTestFile(tests);
  const results: string[] = [];
  for (const mutant of mutants)
    results.push(`${mutant.line} ${await tester.test(mutant, 10)}: ${mutant.description}`);
  expect(results).toEqual(expect.arrayContaining(['1 killed: "admin"  →  ""', "4 killed: i++  →  i--"]));
  expect(results.filter((result) => !result.includes("killed"))).toEqual([
    "2 survived: isActive  →  true",
    expect.stringMatching(/^3 not covered: { throw/),
    expect.stringMatching(/^3 not covered: throw/),
  ]);
  expect(readFileSync(source, "utf8")).toBe(SOURCE);

  const failing = writeTests("failing", 'test("fails", rules.fail);');
  await expect(tester.addTestFile(failing)).rejects.toThrow(/fails without mutants.*some message/s);
  const hanging = writeTests("hanging", 'test("hangs", () => rules.count(-1));');
  expect(await testProcess.run({ file: hanging }, 50)).toBeUndefined();
});

test("selects mutants by line, and rejects a missing path", async () => {
  const { mutants } = await createMutants([`${source}:1`, `${source}:3-4`]);
  expect(new Set(mutants.map(({ line }) => line))).toEqual(new Set([1, 3, 4]));
  await expect(createMutants([join(directory, "missing.ts")])).rejects.toThrow("does not exist");
});
