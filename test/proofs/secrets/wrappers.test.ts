import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { PUBLIC_FUNCTIONS, VARIABLE_TIME } from "./curve-secrets.ts";

const SOURCES = join(import.meta.dirname, "../../../packages/base/curve/src");

/** The functions that run in variable time without `Public` in their names. Their inputs are public. */
const EXCEPTIONS = ["commitment", "sumStatic"];
/** The helpers that select a constant-time or a variable-time sum by a flag. */
const DISPATCHERS = ["#sum", "run"];

/** The first line of a top-level function or of a method. */
const DECLARATION = /^(?:(?:export )?function | {2}(?:static )?(?!if|for|while)(?=#?\w+\((?:.*\{)?$))(#?\w+)/;

it("calls the curve's variable-time functions only from wrappers that are named Public", () => {
  const names = Object.keys(PUBLIC_FUNCTIONS).filter((name) => PUBLIC_FUNCTIONS[name] === VARIABLE_TIME);
  const call = new RegExp(`\\b(${[...names, ...EXCEPTIONS, "(?:multiply|sum)\\w*Public"].join("|")})\\(`);
  const callers = new Set<string>();
  for (const file of globSync("*.ts", { cwd: SOURCES, exclude: ["*.test.ts", "instantiate.ts"] })) {
    let caller = file;
    for (const line of readFileSync(join(SOURCES, file), "utf8").split("\n")) {
      caller = DECLARATION.exec(line)?.[1] ?? caller;
      if (call.test(line) && !/^\s*(\/?\*|\/\/)/.test(line)) callers.add(caller);
    }
  }
  expect([...callers].filter((name) => !name.includes("Public")).sort()).toEqual(
    [...EXCEPTIONS, ...DISPATCHERS].sort(),
  );
});

it("selects a variable-time sum only in wrappers that are named Public", () => {
  const flags: Record<string, string> = {};
  for (const file of ["point.ts", "sum-of-products.ts"]) {
    let caller = file;
    for (const line of readFileSync(join(SOURCES, file), "utf8").split("\n")) {
      caller = DECLARATION.exec(line)?.[1] ?? caller;
      const isSecret = /(?:\.#sum|(?<!function) run)\(.*, (.*)\)/.exec(line)?.[1];
      if (isSecret !== undefined) flags[caller] = (flags[caller] ?? "") + isSecret;
    }
  }
  expect(flags).toEqual({
    multiMultiply: "true",
    multiMultiplyPublic: "false",
    sumOfProducts: "true",
    sumOfProductsPublic: "false",
  });
});
