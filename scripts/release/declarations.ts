/** Records the combined package's type declarations as a release fixture. */
import { execFileSync } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { constants, zstdCompressSync } from "node:zlib";
import { compileWorkspace } from "../package/compile.ts";
import { BUILT_FOLDER, combinedPackageFiles } from "../package/published.ts";
import { readWorkspace } from "../package/workspace.ts";
import { createScratchDirectory } from "./type-program.ts";

const DOCUMENTATION = /^ *\/\*\*[\s\S]*?\*\/\n?/gm;

/** Builds the combined package, and returns a `.tar.zst` archive of its declaration files without their comments. */
export async function archiveDeclarations(root: string): Promise<Uint8Array> {
  using scratch = createScratchDirectory(root);
  const packages = readWorkspace(root);
  const build = await compileWorkspace(root, packages, scratch.path);
  for (const [path, content] of combinedPackageFiles(root, build, packages)) {
    if (!path.endsWith(".d.ts") || typeof content !== "string") continue;
    const file = join(scratch.path, BUILT_FOLDER, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content.replace(DOCUMENTATION, ""));
  }
  execFileSync("tar", ["-cf", "declarations.tar", BUILT_FOLDER], { cwd: scratch.path });
  return zstdCompressSync(readFileSync(join(scratch.path, "declarations.tar")), {
    params: { [constants.ZSTD_c_compressionLevel]: 19 },
  });
}
