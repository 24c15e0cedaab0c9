import { expect, test } from "vitest";
import { deprecateInternals } from "./internal-members.ts";

test.each([
  "/** @internal */",
  "/** @internal Returns the lock. */",
  "/**\n     * Returns the lock.\n     *\n     * @internal\n     */",
  "/**\n     * @internal Returns the lock.\n     * @throws Any error.\n     */",
])("deprecates only the member after %j, and keeps its description", (comment) => {
  const declare = (text: string) => `/** Pays. */\npay(): void;\n${text}\nlock(): void;\n`;
  const marked = deprecateInternals(declare(comment));
  expect(marked.match(/@deprecated/g)).toHaveLength(1);
  expect(marked.replace(/@deprecated [^@]+/, "")).toBe(declare(comment));
  expect(marked).toMatch(/^\/\*\* Pays\. \*\/.*@deprecated.*@internal.*lock\(\)/s);
});

test.each([
  "/** Omits the members that have an @internal tag. */",
  "/** @internal @deprecated Use `lock`. */",
  'declare const tag = "@internal";',
])("leaves %j unchanged", (text) => {
  expect(deprecateInternals(text)).toBe(text);
});
