import { mkdtempDisposableSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { hasStartedBefore, VoteFiles } from "./vote-files.ts";

test.skipIf(process.platform === "win32")(
  "files that cannot be examined do not show that a node never voted",
  () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "vote-files-"));
    symlinkSync("loop", join(directory.path, "loop"));
    const key = join(directory.path, "loop", "key");
    const files = new VoteFiles(key, new Uint8Array(32));
    expect(() => hasStartedBefore(key)).toThrow("ELOOP");
    expect(() => files.isMarked).toThrow("ELOOP");
    expect(() => files.hasDatabase).toThrow("ELOOP");
  },
);
