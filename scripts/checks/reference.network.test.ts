import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

test("the SDK reference is up to date", async () => {
  const program = fileURLToPath(new URL("../reference/main.ts", import.meta.url));
  const { stderr } = await promisify(execFile)(process.execPath, [program, "--check"]).catch(
    (error) => error,
  );
  expect(stderr).toBe("");
});
