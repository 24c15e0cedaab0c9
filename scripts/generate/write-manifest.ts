/** Copies the commands and dependencies of all packages to the root manifest, and updates the lockfile. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { updateRootManifest } from "../package/manifests.ts";
import { npmCommand } from "../setup/npm-command.ts";
import { findUnlockedManifests } from "./lockfile.ts";

const root = join(import.meta.dirname, "../..");

// npm may need the registry, so it runs only after a change. Check first, because the update edits the lockfile too.
const isLocked = findUnlockedManifests(root).length === 0;
if (updateRootManifest(root) || !isLocked) {
  const args = [
    "install",
    "--package-lock-only",
    "--ignore-scripts",
    "--loglevel=error",
    "--engine-strict=false",
  ];
  const { status, error } = spawnSync(...npmCommand(root, args));
  if (error !== undefined) throw error;
  process.exitCode = status ?? 1;
}
