import { hash } from "node:crypto";
import fs, { readdirSync, readFileSync, rmSync, statSync, symlinkSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { backUpTestHost, prepareHost, write } from "../testing/backup-fixture.ts";
import { readArchive } from "./archive.ts";

const listNames = (backup: string) => [...readArchive(backup).entries.keys()];

test("the root key in a listed file fails the backup", async () => {
  const { files, backup, parent } = await prepareHost();
  const listed = join(parent, "etc/client.key");
  rmSync(listed);
  symlinkSync(files.rootKey, listed);
  await expect(backUpTestHost(backup, files.directory)).rejects.toThrow(`${listed} contains the root key`);
  expect(readdirSync(dirname(backup))).toEqual([]);
});

test("each earlier backup with a lost key is kept, and the command fails once", async () => {
  const { files, backup } = await prepareHost();
  const earlier: Buffer[] = [];
  for (const contents of ["a key", "another key"]) {
    write(join(files.keys, "server-1"), contents);
    await backUpTestHost(backup, files.directory);
    earlier.push(readFileSync(backup));
    rmSync(join(files.keys, "server-1"));
    await expect(backUpTestHost(backup, files.directory)).rejects.toThrow(
      "earlier backup has: keys/server-1.",
    );
    expect(listNames(backup)).not.toContain("keys/server-1");
  }

  const output = await backUpTestHost(backup, files.directory);
  const kept = output.match(/\S+(?= was kept)/g) ?? [];
  expect(kept.map((path) => readFileSync(path)).sort(Buffer.compare)).toEqual(earlier.sort(Buffer.compare));
  expect(kept.map((path) => statSync(path).mode & 0o777)).toEqual([0o600, 0o600]);
});

test("a backup without a sealing key fails under any name, if simulated enclaves have sealed a key", async () => {
  const { files, backup } = await prepareHost();
  const backUp = (name: string) => backUpTestHost(`${backup}.${name}`, files.directory);
  write(files.sealRoot, "");
  await expect(backUp("empty")).rejects.toThrow("cannot restore this host's ingress keys");
  rmSync(files.sealRoot);
  await expect(backUp("missing")).rejects.toThrow("cannot restore this host's ingress keys");
  expect(listNames(`${backup}.missing`)).toContain("keys/server-0");

  fs.renameSync(join(files.keys, "server-0"), join(files.keys, "server-0.enclave"));
  expect(await backUp("new")).toContain("this host has no ingress key");
  write(join(files.keys, "server-0"), "a key that SGX has sealed");
  rmSync(files.attestation, { recursive: true });
  expect(await backUp("sgx")).not.toContain("no ingress key");
});

test("the earlier backup stays in place if it cannot be kept", async () => {
  const { files, backup } = await prepareHost();
  await backUpTestHost(backup, files.directory);
  const before = readFileSync(backup);
  write(`${backup}.kept-${hash("sha256", before).slice(0, 16)}/obstacle`, "");
  rmSync(files.keys, { recursive: true });
  await expect(backUpTestHost(backup, files.directory)).rejects.toThrow("rename");
  expect(readFileSync(backup)).toEqual(before);
  expect(readdirSync(dirname(backup))).toHaveLength(2);
});

test("the earlier backup stays in place if the storage returns other data", async () => {
  const { files, backup } = await prepareHost();
  await backUpTestHost(backup, files.directory);
  const before = readFileSync(backup);
  write(join(files.keys, "server-1"), "a rotated key");

  const { renameSync } = fs;
  const rename = vi.spyOn(fs, "renameSync").mockImplementation((from, to) => {
    renameSync(from, to);
    if (`${to}`.endsWith(".unverified")) fs.truncateSync(to, 512);
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    rename.mockRestore();
    syncBuiltinESMExports();
  });
  await expect(backUpTestHost(backup, files.directory)).rejects.toThrow("did not return the data");
  expect(readFileSync(backup)).toEqual(before);
});
