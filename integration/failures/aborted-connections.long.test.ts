import { execFile } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { build } from "esbuild";
import { expect, test } from "vitest";
import { installNode } from "../../testkit/package/installed-package.ts";

const PROGRAM = new URL("../../packages/node/service/src/testing/aborted-connections.ts", import.meta.url);

// The version that the checkout pins does not have this bug, and Node.js 22 cannot run the sources.
test("a server on Node.js 22.24 survives clients that abort their connections", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "aborted-connections-"));
  const outfile = join(directory.path, "program.mjs");
  await build({
    entryPoints: [fileURLToPath(PROGRAM)],
    outfile,
    bundle: true,
    platform: "node",
    format: "esm",
    target: "node22",
    banner: { js: 'const require = process.getBuiltinModule("module").createRequire(import.meta.url);' },
  });
  const { stdout } = await promisify(execFile)(join(await installNode("22.24"), "node"), [outfile]);
  expect(stdout).toBe("outlived 4 connections\n");
});
