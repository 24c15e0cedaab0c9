import { execFileSync, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { mobilecoin } from "../../testkit/cli/mobilecoin.ts";

export const hasGramine: boolean = spawnSync("gramine-direct", ["--version"]).error === undefined;
export const NO_GRAMINE = "Gramine is not installed: gramine-direct is not on the PATH";

/** The number of workers or partitions in each enclave. */
export const WORKERS: number = Number(process.env.MOBILECOIN_TEST_GRAMINE_WORKERS ?? 0);

/** Generates a program's manifest as an operator does, and returns its path without the extension. */
export async function buildManifest(
  directory: string,
  program: string,
  flags: readonly string[] = ["--workers", `${WORKERS}`],
): Promise<string> {
  const name = join(directory, program);
  const { status, out, err } = await mobilecoin([
    "enclave",
    "manifest",
    "--program",
    program,
    "--node",
    process.execPath,
    "--bundle-folder",
    directory,
    ...flags,
  ]);
  expect(status, err).toBe(0);
  writeFileSync(`${name}.manifest.template`, out);
  execFileSync("gramine-manifest", [`${name}.manifest.template`, `${name}.manifest`], { cwd: directory });
  return name;
}
