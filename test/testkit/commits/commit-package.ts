import { join } from "node:path";
import { readManifest } from "../../../scripts/package/workspace.ts";
import { packInto } from "../package/installed-package.ts";
import { buildOnce } from "../package/shared-build.ts";
import type { OtherCommit } from "./other-commit.ts";

/** Packs another commit with its own script, once, and returns the path of its `mobilecoin-ts` tarball. */
export async function packCommit({ directory, node }: OtherCommit): Promise<string> {
  const packed = await buildOnce(join(directory, ".state/commit-packages"), "packed", (target) =>
    packInto(target, directory, node),
  );
  return join(packed, `mobilecoin-ts-${readManifest(directory).version}.tgz`);
}
