import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Operator, readProcedure } from "./procedure.ts";

test("a section has its subsections' steps, and the inputs that are declared before its end", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "procedure-"));
  const page = [
    "# Page\n| Input | Value |\n|---|---|\n| `NAME` | Not `OTHER` |\n| `OLD`, `NEW` | Servers |\n",
    "## First\n```sh\nfirst\n```",
    "## Second\n| Input | Value |\n|---|---|\n| `OWN` | A file |\n```sh\n# comment\nsecond\n```",
    "### Inner\n```sh\ninner\n```",
    "## Last\n| Input | Value |\n|---|---|\n| `LATE` | Ignored |\n```sh\nlast\n```",
  ];
  writeFileSync(join(directory.path, "page.md"), page.join("\n"));

  expect(readProcedure("page.md#second", directory.path)).toEqual({
    inputs: ["NAME", "OLD", "NEW", "OWN"],
    steps: [
      { isServer: false, commands: "# comment\nsecond\n" },
      { isServer: false, commands: "inner\n" },
    ],
  });
  expect(readProcedure("page.md#inner", directory.path)).toEqual({
    inputs: ["NAME", "OLD", "NEW", "OWN"],
    steps: [{ isServer: false, commands: "inner\n" }],
  });
  expect(() => readProcedure("page.md#comment", directory.path)).toThrow("no section #comment");
  expect(() => readProcedure("page.md#third", directory.path)).toThrow("no section #third");
});

test.skipIf(process.platform === "win32")("a procedure receives only its listed inputs", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "procedure-"));
  using operator = new Operator(directory.path, { PATH: process.env.PATH });
  const steps = [{ isServer: false, commands: 'echo "$NAME"' }];

  expect((await operator.follow({ inputs: ["NAME", "UNUSED"], steps }, { NAME: "fog" })).output).toBe(
    "fog\n",
  );
  await expect(operator.follow({ inputs: [], steps }, { NAME: "fog" })).rejects.toThrow("NAME");
  await expect(operator.follow({ inputs: ["NAME"], steps })).rejects.toThrow("@@ failed");
});
