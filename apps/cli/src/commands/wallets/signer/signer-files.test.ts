import { linkSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createSecrets } from "./secrets-file.ts";
import { writeAccountInfo } from "./signer-files.ts";

test("never overwrites secrets, under any name, even with --overwrite", async () => {
  const directory = mkdtempSync(join(tmpdir(), "signer-files-"));
  const context = { terminal: { out: process.stdout, err: process.stderr } };
  try {
    const secretFile = join(directory, "secrets.json");
    const link = join(directory, "link.json");
    await createSecrets(context, { output: secretFile, unencrypted: true });
    // Symbolic links need a privilege on Windows.
    if (process.platform === "win32") linkSync(secretFile, link);
    else symlinkSync(secretFile, link);
    const before = readFileSync(secretFile, "utf8");
    for (const output of [secretFile, link]) {
      const options = { secretFile, account: "0", output, overwrite: true };
      await expect(writeAccountInfo(context, options)).rejects.toThrow(/is an input of this command/);
      await expect(createSecrets(context, { output, unencrypted: true })).rejects.toThrow(/cannot write/);
    }
    expect(readFileSync(secretFile, "utf8")).toBe(before);
  } finally {
    rmSync(directory, { recursive: true });
  }
});
