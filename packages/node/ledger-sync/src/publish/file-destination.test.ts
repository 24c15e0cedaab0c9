import { mkdtempDisposableSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { fileDestination } from "./file-destination.ts";

test.skipIf(process.platform === "win32")(
  "a file that cannot be examined is not reported as missing",
  async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "file-destination-"));
    const destination = fileDestination(directory.path);
    expect(await destination.exists("block")).toBe(false);
    symlinkSync("block", join(directory.path, "block"));
    await expect(destination.exists("block")).rejects.toMatchObject({ code: "DestinationWrite" });
  },
);
