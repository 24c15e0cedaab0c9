import { execFileSync } from "node:child_process";
import {
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import { homedir } from "node:os";
import { join, relative } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { readSiteSettings } from "../config/read-settings.ts";
import { backUpTestHost, prepareHost, restoreTestHost, write } from "../testing/backup-fixture.ts";
import { initTestSite, prepareSite } from "../testing/site-fixture.ts";
import { type Entry, formatArchive, LOCK, readArchive } from "./archive.ts";

const listTree = (directory: string) =>
  readdirSync(directory, { recursive: true, encoding: "utf8" })
    .sort()
    .map((name) => join(directory, name));
const describeFile = (path: string) => [
  path,
  statSync(path).mode,
  statSync(path).isFile() && readFileSync(path, "hex"),
];

/** Returns a backup whose host has been destroyed. */
async function prepareLoss() {
  const host = await prepareHost();
  rmSync(host.files.rootKey);
  const describeHost = () => [...listTree(host.files.directory), ...host.outside].map(describeFile);
  const before = describeHost();
  await backUpTestHost(host.backup, host.files.directory);
  for (const name of ["fog", "etc", "certbot"]) rmSync(join(host.parent, name), { recursive: true });
  const { entries } = readArchive(host.backup);
  const rewrite = (name: string, fields: Partial<Entry>) =>
    write(host.backup, formatArchive(new Map(entries).set(name, { ...entries.get("token")!, ...fields })));
  return {
    ...host,
    before,
    describeHost,
    rewrite,
    restore: () => restoreTestHost(host.backup, host.files.directory),
  };
}

test("a blank machine gets every file with its mode, even after an interruption", async () => {
  const { files, before, describeHost, restore } = await prepareLoss();
  expect(await restore()).not.toContain("Warning");
  expect(describeHost()).toEqual(before);
  expect(await restore()).toContain("already has the contents");

  for (const path of [files.config, files.reportKey]) rmSync(path);
  write(`${files.reportKey}.restore.part`, "half");
  await restore();
  expect(describeHost()).toEqual(before);
});

test("a restore overwrites nothing, and does not mix two hosts", async () => {
  const { parent, files, restore } = await prepareLoss();
  for (const path of [join(parent, "etc/tls.key"), files.token, join(files.keys, "server-7")]) {
    write(path, "another");
    await expect(restore()).rejects.toThrow(`differ from the archive: ${path}`);
    expect([files.config, files.reportKey, join(parent, "etc/enclaves")].filter(existsSync)).toEqual([]);
    rmSync(path);
  }
  symlinkSync(join(parent, "etc"), join(files.directory, "certificates"));
  await expect(restore()).rejects.toThrow("differ from the archive");
  rmSync(join(files.directory, "certificates"));

  await restore();
  write(join(files.keys, "server-0"), "a newer key");
  await expect(restore()).rejects.toThrow("already has a host");
  rmSync(join(files.keys, "server-0"));
  await expect(restore()).rejects.toThrow("already has a host");
});

test("a damaged or unsafe archive restores nothing", async () => {
  const { parent, files, backup, rewrite, restore } = await prepareLoss();
  const intact = readFileSync(backup);
  for (const [bytes, message] of [
    [intact.subarray(0, -1024), "truncated"],
    [intact.subarray(0, -1300), "truncated"],
    [gzipSync(intact), "uncompressed"],
    [Buffer.from(intact.toString("latin1").replace("a sealed key", "a sealed kez"), "latin1"), "checksum"],
  ] as const) {
    write(backup, bytes);
    await expect(restore()).rejects.toThrow(message);
  }
  for (const [name, message] of [
    ["../escaped", "is not safe"],
    ["token/file", "not in one of its directories"],
    ["./token", "appears twice"],
  ] as const) {
    rewrite(name, {});
    await expect(restore()).rejects.toThrow(message);
  }
  expect(existsSync(files.directory)).toBe(false);

  rewrite(`external${parent}/etc/unnamed`, {});
  expect(await restore()).toContain("fog.toml does not name it");
  expect(existsSync(join(parent, "etc/unnamed"))).toBe(false);
});

test("a path in the home directory is backed up and restored", async () => {
  const { parent, files, backup } = await prepareHost();
  write(
    files.config,
    readFileSync(files.config, "utf8").replaceAll(`"${parent}/`, `"~/${relative(homedir(), parent)}/`),
  );
  await backUpTestHost(backup, files.directory);
  for (const name of ["fog", "etc"]) rmSync(join(parent, name), { recursive: true });
  expect(await restoreTestHost(backup, files.directory)).not.toContain("Warning");
  expect(readFileSync(join(parent, "etc/tls.key"), "utf8")).toBe("<tls.key>");
});

test("a restore reports enclaves of another release", async () => {
  const { backup, rewrite, restore } = await prepareLoss();
  const lock = `${readArchive(backup).entries.get(LOCK)?.bytes}`;
  rewrite(LOCK, { bytes: Buffer.from(lock.replace(/("fog-view": \{[^}]*?"sha256": ")/, "$1f")) });
  expect(await restore()).toContain("different enclaves (fog-view)");
});

test("root restores owners by name, and no set-user-id bit", async ({ skip }) => {
  skip(process.platform !== "linux" || process.getuid?.() !== 0, "changing owners needs root on Linux");
  const { files, rewrite, restore } = await prepareLoss();
  rewrite("token", { user: "daemon", group: "daemon", mode: 0o4600 });
  await restore();
  expect(execFileSync("stat", ["-c", "%U %G %a", files.token], { encoding: "utf8" })).toBe(
    "daemon daemon 600\n",
  );

  rmSync(files.directory, { recursive: true });
  rewrite("token", { user: "no-such-user" });
  expect(await restore()).toContain('"no-such-user", who does not exist here');
});

test("an upgrade's manifests are restored with the measured files that they share with earlier ones", async () => {
  const { parent, files, backup } = await prepareHost();
  const enclaves = join(parent, "etc/enclaves");
  const node = join(enclaves, "files/hash/node");
  write(node, "<node>");
  write(join(enclaves, "next/fog-view.manifest.sgx"), `sgx.trusted_files = ["file:${node}"]`);
  write(join(enclaves, "next/fog-view.sig"), "<signature>");
  const config = readFileSync(files.config, "utf8").replace(/^ *(ingest|ledger)_manifest.*/gm, "");
  write(files.config, config.replace("enclaves/fog-view", "enclaves/next/fog-view"));
  await backUpTestHost(backup, files.directory);
  for (const path of [files.directory, enclaves]) rmSync(path, { recursive: true });

  await restoreTestHost(backup, files.directory);
  expect(readFileSync(node, "utf8")).toBe("<node>");
});

test("a trial is restored with its embedded database", async () => {
  const { parent, options, files } = await prepareSite();
  await initTestSite(options);
  write(join(files.database, "base/1"), "records");
  write(join(files.ledger, "data.mdb"), "blocks");
  expect(await backUpTestHost(join(parent, "host.tar"), options.dir)).toContain("embedded database");
  await restoreTestHost(join(parent, "host.tar"), join(parent, "new/fog"));

  const restored = (await readSiteSettings(join(parent, "new/fog"))).files;
  expect(readFileSync(join(restored.database, "base/1"), "utf8")).toBe("records");
  expect(existsSync(restored.ledger)).toBe(false);
});

test.for([
  ["Go live", '(umask 077; tar --create --file "$BACKUP" --directory "$MC_FOG_DIR" --exclude ./data .)'],
  [
    "Maintain Fog",
    `(umask 077; tar --create --file "$BACKUP.new" --directory "\${MC_FOG_DIR:-fog}" --exclude ./data .) &&
      tar --list --file "$BACKUP.new" ./fog.toml ./token ./keys && mv "$BACKUP.new" "$BACKUP"`,
  ],
] as const)("an archive from the tar commands in the earlier %s page restores", async ([, commands]) => {
  const { parent, files, backup } = await prepareHost();
  linkSync(files.token, join(files.directory, "token-copy"));
  symlinkSync("token", join(files.directory, "token-link"));
  const before = listTree(files.directory).map(describeFile);
  symlinkSync(join(parent, "etc"), join(files.directory, "outside"));
  execFileSync("sh", ["-c", commands], {
    env: { ...process.env, BACKUP: backup, MC_FOG_DIR: files.directory },
  });
  for (const name of ["fog", "etc"]) rmSync(join(parent, name), { recursive: true });
  mkdirSync(files.directory);

  const output = await restoreTestHost(backup, files.directory);
  expect(listTree(files.directory).map(describeFile)).toEqual(before);
  expect(output).toContain("the archive contains the root key");
  expect(output).toContain(`did not restore ${files.directory}/outside, a link`);
  expect(output).toContain(`fog.toml names ${parent}/etc/database.pem, which is missing`);
});
