import { spawnSync } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { expect, test } from "vitest";

const SCRIPT = `
  import { applyMemorySettings } from ${JSON.stringify(import.meta.resolve("./apply-memory-settings.ts"))};
  applyMemorySettings(["consensus-node"]);
  console.log(process.env.MALLOC_ARENA_MAX === undefined ? "kept" : "replaced");
`;

function outcomeWith(...inherited: (number | "pipe")[]): string {
  return spawnSync(process.execPath, ["--input-type=module", "--eval", SCRIPT], {
    env: {},
    stdio: ["ignore", "pipe", "inherit", ...inherited],
    encoding: "utf8",
  }).stdout.trim();
}

test.runIf(process.platform === "linux")(
  "replaces the process only if no inherited descriptor would close",
  () => {
    const file = openSync(import.meta.filename, "r");
    try {
      expect([outcomeWith(), outcomeWith(file), outcomeWith("pipe")]).toEqual(["replaced", "kept", "kept"]);
    } finally {
      closeSync(file);
    }
  },
);
