/** `npm run pin-images` adds the registry's current digest to each base image in the Containerfiles that has none. */
import { spawnSync } from "node:child_process";
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pinBaseImages } from "./release/base-images.ts";

function resolveDigest(image: string): string {
  const platform = ["--override-os=linux", "--override-arch=amd64"];
  const args = [...platform, "inspect", "--no-tags", "--format={{.Digest}}", `docker://${image}`];
  const { error, status, stdout, stderr } = spawnSync("skopeo", args, { encoding: "utf8" });
  if (status !== 0) {
    process.stderr.write(
      `cannot resolve ${image}: ${error === undefined ? stderr.trim() : "install skopeo"}\n`,
    );
    process.exit(1);
  }
  process.stdout.write(`${image}@${stdout}`);
  return stdout.trim();
}

const directory = join(import.meta.dirname, "../deploy/container");
for (const name of globSync("Containerfile*", { cwd: directory })) {
  const file = join(directory, name);
  writeFileSync(file, pinBaseImages(readFileSync(file, "utf8"), resolveDigest));
}
