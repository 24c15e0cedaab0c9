import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";

const PROGRAM = new URL("../../../packages/node/service/src/testing/aborted-connections.ts", import.meta.url);

// The server runs in its own process, because the failure is a crash of Node.js.
test("a server survives clients that abort their connections", async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [fileURLToPath(PROGRAM)]);
  expect(stdout).toBe("outlived 4 connections\n");
});
