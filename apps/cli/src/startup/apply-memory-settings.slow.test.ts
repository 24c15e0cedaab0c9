import { spawnSync } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { fileURLToPath } from "node:url";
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

test.runIf(process.platform === "linux")("leaves the streams that it shares with a shell blocking", () => {
  const main = fileURLToPath(import.meta.resolve("../main.ts"));
  // A shell that reads its script from a non-blocking pipe exits with an error.
  const script = 'flags() { grep -h flags /proc/self/fdinfo/[012]; }; flags; "$@" --help; flags';
  const { stdout } = spawnSync("sh", ["-c", script, "sh", process.execPath, main, "ledger-sync"], {
    encoding: "utf8",
  });
  const [before, after] = stdout.match(/(?:^flags:.*\n){3}/gm) ?? [];
  expect(stdout).toContain("--once");
  expect(after).toBe(before ?? "the flags of three streams");
});
