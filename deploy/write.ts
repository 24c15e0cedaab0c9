/** Implements `npm run deployment`, which writes all generated deployment files. */
import { globSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { deploymentFiles, GENERATED } from "./files.ts";

const root = fileURLToPath(new URL("..", import.meta.url));
const files = deploymentFiles();
for (const old of globSync(GENERATED, { cwd: root })) rmSync(join(root, old));
for (const [path, content] of files) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), content);
}
process.stdout.write(`${files.size} files written\n`);
