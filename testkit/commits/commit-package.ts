import { existsSync } from "node:fs";
import { join } from "node:path";
import { readManifest } from "../../scripts/package/workspace.ts";
import { PACKAGE_SCRIPT, packInto } from "../package/installed-package.ts";
import { buildOnce } from "../package/shared-build.ts";
import type { OtherCommit } from "./other-commit.ts";

/** Returns false for commits that can only run from source, such as release 0.1. */
export function hasPackage({ directory }: OtherCommit): boolean {
  return existsSync(join(directory, PACKAGE_SCRIPT));
}

/** Packs another commit with its own script, once, and returns the path of its `mobilecoin-ts` tarball. */
export async function packCommit({ directory, node }: OtherCommit): Promise<string> {
  const packed = await buildOnce(join(directory, ".state/commit-packages"), "packed", (target) =>
    packInto(target, directory, node),
  );
  return join(packed, `mobilecoin-ts-${readManifest(directory).version}.tgz`);
}
