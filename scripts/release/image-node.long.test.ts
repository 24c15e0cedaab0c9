import { expect, test } from "vitest";
import { readSourceLock } from "../../apps/cli/src/commands/enclave/lock-files.ts";
import { hashNodeBinary } from "./image-node.ts";

test("the enclave lock file has the hash of its Node.js version's binary", () => {
  const { version, sha256 } = readSourceLock().node;
  expect(hashNodeBinary(version)).toBe(sha256);
});
