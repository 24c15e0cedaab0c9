import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, rmSync, statSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { backUpTestHost, prepareHost, write } from "../testing/backup-fixture.ts";
import { readArchive } from "./archive.ts";
import { isExternal } from "./entry-paths.ts";

const listNames = (backup: string) => [...readArchive(backup).entries.keys()];

test("a backup has every file that fog.toml names, and GNU tar can read it", async () => {
  const { files, backup, outside, parent } = await prepareHost();
  write(join(files.ledger, "data.mdb"), "blocks");
  write(join(files.directory, "blocks/0.pb"), "blocks");
  write(join(files.database, "unused"), "an earlier trial");
  write(join(parent, "etc/enclaves/unrelated"), "");
  await backUpTestHost(backup, files.directory);

  expect(statSync(backup).mode & 0o777).toBe(0o600);
  for (const path of outside)
    expect(execFileSync("tar", ["-xOf", backup, `./external${path}`])).toEqual(readFileSync(path));
  expect(listNames(backup)).toEqual(expect.arrayContaining(["token", "keys/server-0", "enclaves.lock.json"]));
  expect(listNames(backup).filter((name) => /^data|^blocks|unrelated/.test(name))).toEqual([]);

  const before = readFileSync(backup);
  rmSync(join(parent, "etc/enclaves/lib/node"));
  await expect(backUpTestHost(backup, files.directory)).rejects.toThrow("lib/node, which is missing");
  write(files.config, `tls_key = "external/tls.key"\nnetwork = "testnet"\nurl = "fog://fog.example"`);
  await expect(backUpTestHost(backup, files.directory)).rejects.toThrow("reserves the name external");
  expect(readFileSync(backup)).toEqual(before);
});

test("a backup has only the listed files, and names the others", async () => {
  const { files, backup, parent } = await prepareHost();
  const own = ["keys/server-0.enclave", "keys/server-0.bak", "keys/server-12.bak.20"];
  const unknown = [
    "notes.txt",
    "keys/server-0.old",
    "keys/old-server-0",
    "keys/server-0.enclave.bak",
    "keys/seal/copy",
    "certificates/root.key.gz",
  ];
  for (const name of [...own, ...unknown, ".git/objects/ab", "data/ledger/data.mdb"])
    write(join(files.directory, name), "contents");
  symlinkSync(parent, join(files.directory, "drive"));
  const sibling = join(parent, "etc/enclaves/fog-view.pem");
  write(sibling, "a signing key");

  const output = await backUpTestHost(backup, files.directory);
  const stored = [...readArchive(backup).entries].filter(([name, { bytes }]) => bytes && !isExternal(name));
  const certificates = [
    "root.pem",
    "report.key",
    "report-chain.pem",
    "attestation/development-root.pem",
    "attestation/development-root-with-key.pem",
  ];
  expect(stored.map(([name]) => name).sort()).toEqual(
    [
      ...own,
      ...certificates.map((name) => `certificates/${name}`),
      ...["fog.toml", "identity.json", "network.json", "wallets.json", "token", "enclaves.lock.json"],
      ...["keys/server-0", "keys/first-start", "keys/seal/seal-root"],
    ].sort(),
  );
  const omitted = [...unknown, ".git", "data", "drive", "certificates/root.key"].map((name) =>
    join(files.directory, name),
  );
  expect(output.match(/(?<=^ {2})\S+/gm)).toEqual([...omitted, sibling].sort());
});

test("a setting that names a directory does not add its files", async () => {
  const { files, backup, parent } = await prepareHost();
  rmSync(join(parent, "etc/tls.key"));
  write(join(parent, "etc/tls.key/unknown"), "");
  await expect(backUpTestHost(backup, files.directory)).rejects.toThrow("is not a regular file");
});

test("a backup replaces only a backup of the same host", async () => {
  const { files, backup } = await prepareHost();
  const other = await prepareHost();
  await backUpTestHost(backup, files.directory);
  write(join(files.keys, "server-1"), "a rotated key");
  await backUpTestHost(backup, files.directory);
  expect(listNames(backup)).toContain("keys/server-1");

  const before = readFileSync(backup);
  await expect(backUpTestHost(backup, other.files.directory)).rejects.toThrow("another Fog");
  const config = readFileSync(files.config, "utf8");
  write(files.config, config.replace("localhost:8443", "localhost:8444"));
  await expect(backUpTestHost(backup, files.directory)).rejects.toThrow("another Fog");
  write(files.config, config.replace(":8090", ":8091"));
  await expect(backUpTestHost(backup, files.directory)).rejects.toThrow("another host");
  expect(readFileSync(backup)).toEqual(before);
  await expect(backUpTestHost(other.files.token, files.directory)).rejects.toThrow("so it is not replaced");
  await expect(backUpTestHost(join(backup, "../missing/host.tar"), files.directory)).rejects.toThrow(
    "not found",
  );
});

test("a file that is replaced during the backup is stored whole", async () => {
  const { files, backup } = await prepareHost();
  const script = `const fs = require("node:fs");
    for (let count = 0; ; count++) {
      fs.writeFileSync("server-0.part", Buffer.alloc(100000, count));
      fs.renameSync("server-0.part", "server-0");
      if (count === 0) fs.writeSync(1, "started");
    }`;
  const writer = spawn(process.execPath, ["-e", script], { cwd: files.keys });
  onTestFinished(async () => void (writer.kill() && (await once(writer, "exit"))));
  await once(writer.stdout, "data");
  await backUpTestHost(backup, files.directory);

  const bytes = readArchive(backup).entries.get("keys/server-0")?.bytes;
  expect(bytes?.equals(Buffer.alloc(100_000, bytes[0]))).toBe(true);
  expect(listNames(backup)).not.toContain("keys/server-0.part");
});
