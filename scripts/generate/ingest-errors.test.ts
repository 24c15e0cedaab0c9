import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ERROR_SOURCE, parseErrors } from "./ingest-errors.ts";

const read = (path: string) => readFileSync(path, "utf8");

test("every quoted message appears in Fog's source code", () => {
  const fog = join(import.meta.dirname, "../../packages/fog");
  const sources = globSync("*/src/**/*.ts", { cwd: fog })
    .map((path) => join(fog, path))
    .filter((path) => path !== ERROR_SOURCE && !path.endsWith(".test.ts"))
    .map(read);
  const messages = parseErrors().flatMap((error) => error.messages);
  expect(messages.length).toBeGreaterThan(25);
  expect(messages.filter((message) => !sources.some((source) => source.includes(message)))).toEqual([]);
});

test.each(['| "B"', '/** A cause. */ | "B"'])("a code without a remedy is rejected: %s", (member) => {
  expect(() => parseErrors(`/** A cause. @remedy Retry. */ | "A"\n${member}`)).toThrow("code B needs");
});
