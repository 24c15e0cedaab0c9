import {
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  rmSync,
  statSync,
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

  file.putAside(silentLogger);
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
