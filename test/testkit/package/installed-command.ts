/** Installs the `mobilecoin` command that benchmarks measure. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildPackages, installIn } from "./installed-package.ts";
import { buildOnce } from "./shared-build.ts";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));

/** Packs and installs the working tree, unless it is unchanged, and returns the path of its `mobilecoin` command. */
export async function installOurCommand(log: (line: string) => void): Promise<string> {
  log("preparing this checkout's package");
  const { whole } = await buildPackages();
  return installCommand({ node: process.execPath, directory: ROOT }, whole);
}

/** Installs a checkout's tarball in that checkout's `.state`. The installation is reused only for the same bytes. */
export async function installCommand(
  { node, directory }: Readonly<Record<"node" | "directory", string>>,
  tarball: string,
): Promise<string> {
  const hash = createHash("sha256").update(readFileSync(tarball)).digest("hex");
  const installed = await buildOnce(join(directory, ".state/installed-package"), hash, (target) =>
    installIn(target, [tarball], dirname(node)),
  );
  return join(installed, "node_modules/.bin/mobilecoin");
}
