/** Records the wallet service's typed client as a release fixture. */
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { constants, zstdCompressSync } from "node:zlib";
import { buildSync } from "esbuild";
import { readManifest } from "../package/workspace.ts";

export const PACKED_CLIENT_FILE = "service-client.js.zst";

/**
 * Packs a checkout, and returns its client package's `service` entry point as one compressed module without imports.
 *
 * @throws Error if the checkout cannot be packed.
 */
export function archivePackedClient(root: string): Uint8Array {
  execFileSync(process.execPath, ["scripts/run.mjs", "package"], { cwd: root, stdio: ["ignore", 2, 2] });
  const { name, version } = readManifest(root);
  using scratch = mkdtempDisposableSync(join(tmpdir(), "packed-client-"));
  const installed = join(scratch.path, "node_modules/@mobilecoin-ts/client");
  mkdirSync(installed, { recursive: true });
  const tarball = join(root, "dist", `${name}-client-${version}.tgz`);
  execFileSync("tar", ["-xzf", tarball, "--strip-components=1"], { cwd: installed });
  const { outputFiles } = buildSync({
    stdin: { contents: 'export * from "@mobilecoin-ts/client/service";', resolveDir: scratch.path },
    absWorkingDir: scratch.path,
    bundle: true,
    format: "esm",
    platform: "node",
    write: false,
  });
  return zstdCompressSync(outputFiles.map(({ text }) => text).join(""), {
    params: { [constants.ZSTD_c_compressionLevel]: 19 },
  });
}
