/** Implements `npm run set-version`, which changes the version that every package and program reports. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { isVersion, planVersionChange } from "./release/version-copies.ts";

const USAGE = "usage: npm run set-version -- VERSION\n";

const root = fileURLToPath(new URL("..", import.meta.url));
const version = process.argv.slice(2).join(" ");
if (version === "--help") {
  process.stdout.write(USAGE);
} else if (isVersion(version)) {
  const changes = planVersionChange(root, version);
  for (const [path, content] of changes) writeFileSync(join(root, path), content);
  process.stdout.write(`Set version ${version} in ${changes.size} files.\n`);
} else {
  process.stderr.write(`expected a version such as 1.2.3 or 1.2.3-rc.1, got "${version}"\n${USAGE}`);
  process.exitCode = 2;
}
