import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Operator } from "./procedure.ts";

test.skipIf(process.platform === "win32")("a procedure receives only its listed inputs", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "procedure-"));
  using operator = new Operator(directory.path, { PATH: process.env.PATH });
  const steps = [{ isServer: false, commands: 'echo "$NAME"' }];

  expect((await operator.follow({ inputs: ["NAME"], steps }, { NAME: "fog" })).output).toBe("fog\n");
  await expect(operator.follow({ inputs: [], steps }, { NAME: "fog" })).rejects.toThrow("NAME");
  await expect(operator.follow({ inputs: [], steps })).rejects.toThrow("@@ failed");
});
