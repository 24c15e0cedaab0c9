/** `npm run lock-enclaves` updates the committed hashes of the enclave bundles and Node.js. */
import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import {
  describeBundle,
  readSourceLock,
  SOURCE_LOCK_FILE,
  type SourceLock,
} from "../apps/cli/src/commands/enclave/lock-files.ts";
import { PROGRAM_NAMES } from "../packages/operations/src/enclaves/programs.ts";
import { hashNodeBinary, readImageNodeVersion } from "./release/image-node.ts";

/** Returns the container image's Node.js. Downloads the binary only if its version differs from the locked one. */
function describeNode(): SourceLock["node"] {
  const version = readImageNodeVersion(join(import.meta.dirname, ".."));
  const { node } = readSourceLock();
  return node.version === version ? node : { version, sha256: hashNodeBinary(version) };
}

const lock: SourceLock = { node: describeNode(), bundles: {} };
for (const name of PROGRAM_NAMES) lock.bundles[name] = await describeBundle(name);
writeFileSync(SOURCE_LOCK_FILE, `${JSON.stringify(lock, undefined, 2)}\n`);
process.stdout.write(`Wrote ${relative(".", SOURCE_LOCK_FILE)}\n`);
