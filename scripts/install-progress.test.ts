import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { describeInstall } from "./pinned-node/install-progress.mjs";

test("counts a package once it has arrived, and names the last ones", () => {
  const root = mkdtempSync(join(tmpdir(), "install-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const packages = {
    "apps/cli": {},
    "node_modules/cli": { link: true },
    "node_modules/a": {},
    "node_modules/b": { os: "!plan9" },
    "node_modules/a/node_modules/@scope/c": {},
    "node_modules/d": { os: [process.platform], cpu: [process.arch] },
    "node_modules/e": {},
    "node_modules/other-os": { os: [`!${process.platform}`] },
    "node_modules/other-cpu": { cpu: ["z80"] },
  };
  for (const path of Object.keys(packages)) mkdirSync(join(root, path), { recursive: true });
  const describeAfter = (...paths: readonly string[]) => {
    for (const path of paths) writeFileSync(join(root, path, "package.json"), "{}");
    return describeInstall(root, { ...packages, "node_modules/skipped": {} });
  };

  expect(describeAfter("apps/cli", "node_modules/cli")).toBe(
    "waiting for the first package from the registry",
  );
  expect(describeAfter("node_modules/a")).toBe("1 downloaded, waiting for 4 more");
  expect(describeAfter("node_modules/b", "node_modules/e")).toBe("3 downloaded, waiting for @scope/c, d");
  expect(describeAfter("node_modules/a/node_modules/@scope/c", "node_modules/d")).toBe(
    "5 downloaded, unpacking the remaining files",
  );
});
