import {
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { silentLogger } from "@mobilecoin-ts/service";
import { expect, test } from "vitest";
import { StateFile } from "./state-file.ts";

const createState = (byte: number) => ({ summary: {}, sealedIngressKey: Uint8Array.of(byte) });

test("a deleted file is recreated as a secret, but an existing or a rejected one is not", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "state-file-"));
  const file = new StateFile(join(directory.path, "state"));
  await file.write(createState(1));
  rmSync(file.path);
  await file.recreateIfMissing(silentLogger);
  expect(file.read()).toMatchObject(createState(1));
  if (process.platform !== "win32") expect(statSync(file.path).mode & 0o777).toBe(0o600);

  writeFileSync(file.path, "from a backup");
  await file.recreateIfMissing(silentLogger);
  expect(readFileSync(file.path, "utf8")).toBe("from a backup");

  file.putAside();
  await file.recreateIfMissing(silentLogger);
  expect(existsSync(file.path)).toBe(false);
});

test("a failure to recreate the file does not fail later writes", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "state-file-"));
  const file = new StateFile(join(directory.path, "state"));
  await file.write(createState(1));
  rmSync(directory.path, { recursive: true });
  await expect(file.recreateIfMissing(silentLogger)).rejects.toThrow("ENOENT");

  mkdirSync(directory.path);
  await file.write(createState(2));
  expect(file.read()).toMatchObject(createState(2));
});

test("only a damaged file is put aside, and one that cannot be read stays in place", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "state-file-"));
  const file = new StateFile(join(directory.path, "state"));
  expect(file.readOrPutAside(silentLogger)).toBeUndefined();
  mkdirSync(file.path);
  expect(() => file.readOrPutAside(silentLogger)).toThrow("EISDIR");
  expect(readdirSync(directory.path)).toEqual(["state"]);

  rmSync(file.path, { recursive: true });
  writeFileSync(file.path, "damaged");
  expect(file.readOrPutAside(silentLogger)).toBeUndefined();
  expect(readdirSync(directory.path)).toEqual(["state.bak"]);
});

test.skipIf(process.platform === "win32")("a path that cannot be examined is not a first start", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "state-file-"));
  const file = new StateFile(join(directory.path, "state"));
  symlinkSync(file.path, file.path);
  expect(() => file.readOrPutAside(silentLogger)).toThrow("ELOOP");

  // A file that cannot be put aside would be overwritten.
  rmSync(file.path);
  symlinkSync("state.bak", `${file.path}.bak`);
  writeFileSync(file.path, "damaged");
  expect(() => file.readOrPutAside(silentLogger)).toThrow("ELOOP");
});
