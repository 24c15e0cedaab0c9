import { mkdtempSync, readdirSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { SealedKeyFile } from "./sealed-key-file.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "sealed-"));
});
afterEach(() => rmSync(directory, { recursive: true }));

describe("SealedKeyFile", () => {
  it("stores binary contents, readable only by the owner, and leaves no temporary files", () => {
    const file = new SealedKeyFile(join(directory, "key"));
    expect(file.read()).toBeUndefined();
    const sealed = Uint8Array.from({ length: 600 }, (_, i) => i & 0xff);
    file.write(new Uint8Array(3));
    file.write(sealed);
    expect(file.read()).toEqual(sealed);
    if (process.platform !== "win32") expect(statSync(file.path).mode & 0o077).toBe(0);
    expect(readdirSync(directory)).toEqual(["key"]);
  });

  it.skipIf(process.platform === "win32").for(["key", "unmounted/key"])(
    "does not take a link to %s for a first start",
    (target) => {
      const file = new SealedKeyFile(join(directory, "key"));
      symlinkSync(target, file.path);
      expect(() => file.read()).toThrow(file.path);
    },
  );

  it("treats an empty file as missing and rejects an unrelated file", () => {
    const file = new SealedKeyFile(join(directory, "key"));
    writeFileSync(file.path, "");
    expect(file.read()).toBeUndefined();
    writeFileSync(file.path, new Uint8Array(1 << 17));
    expect(() => file.read()).toThrow(/does not contain a sealed key/);
  });
});
