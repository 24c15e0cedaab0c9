import { execFileSync, spawn } from "node:child_process";
import { createPrivateKey, generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import {
  appendFileSync,
  existsSync,
  linkSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { createKey, formatKey } from "../setup/certificates.ts";
import { prepareHost, write } from "../testing/backup-fixture.ts";
import { readArchive } from "./archive.ts";
import { backUpHost } from "./backup-host.ts";

const listNames = (backup: string) => [...readArchive(backup).entries.keys()];
const createRsaKey = (modulusLength: number, publicExponent: number) =>
  generateKeyPairSync("rsa", { modulusLength, publicExponent }).privateKey;
const signingKey = createRsaKey(3072, 3);

test("a backup has every file that fog.toml names, and GNU tar can read it", async () => {
  const { files, backup, outside, parent } = await prepareHost();
  write(join(files.ledger, "data.mdb"), "blocks");
  write(join(files.directory, "blocks/0.pb"), "blocks");
  write(join(files.database, "unused"), "an earlier trial");
  write(join(parent, "etc/enclaves/unrelated"), "");
  write(join(files.directory, "schlüssel 鍵.txt"), "a note");
  await backUpHost(backup, files.directory);

  expect(statSync(backup).mode & 0o777).toBe(0o600);
  for (const path of outside)
    expect(execFileSync("tar", ["-xOf", backup, `./external${path}`])).toEqual(readFileSync(path));
  expect(listNames(backup)).toEqual(expect.arrayContaining(["token", "keys/server-0", "enclaves.lock.json"]));
  expect(listNames(backup).filter((name) => /^data|^blocks|unrelated/.test(name))).toEqual([]);

  const before = readFileSync(backup);
  rmSync(join(parent, "etc/enclaves/lib/node"));
  await expect(backUpHost(backup, files.directory)).rejects.toThrow("lib/node, which is missing");
  write(files.config, `tls_key = "external/tls.key"\nnetwork = "testnet"\nurl = "fog://fog.example"`);
  await expect(backUpHost(backup, files.directory)).rejects.toThrow("reserves the name external");
  expect(readFileSync(backup)).toEqual(before);
});

test("no copy of the root key or the signing key reaches the backup", async () => {
  const { files, backup, parent } = await prepareHost();
  const rootPem = readFileSync(files.rootKey, "utf8");
  const copies = join(files.directory, "copies");
  for (const [name, key, type] of [
    ["root", createPrivateKey(rootPem), "sec1"],
    ["signing", signingKey, "pkcs1"],
  ] as const) {
    const pem = formatKey(key);
    const der = key.export({ type: "pkcs8", format: "der" });
    const secret = { type: "pkcs8", cipher: "aes-256-cbc", passphrase: "secret" } as const;
    const encodings = [
      pem,
      der,
      key.export({ type, format: "pem" }),
      key.export({ type, format: "der" }),
      Buffer.from(`\ufeff${pem.replaceAll("\n", "\r\n")}`, "utf16le"),
      JSON.stringify({ pem }),
      pem.replaceAll("\n", "\n    "),
      JSON.stringify(key.export({ format: "jwk" })),
      der.toString("hex"),
      der.toString("base64"),
      gzipSync(btoa(pem)),
      key.export({ ...secret, format: "pem" }),
      key.export({ ...secret, format: "der" }),
    ];
    for (const [index, contents] of encodings.entries()) write(join(copies, `${name}-${index}`), contents);
  }
  linkSync(files.rootKey, join(copies, "hard-link"));
  write(join(parent, "offline/key"), rootPem);
  symlinkSync(join(parent, "offline/key"), join(copies, "link"));
  symlinkSync(join(parent, "offline"), join(files.directory, "drive"));
  symlinkSync(files.directory, join(copies, "cycle"));
  execFileSync("tar", ["-cf", join(copies, "old.tar"), "-C", files.directory, "certificates"]);
  write(join(parent, "etc/enclaves/fog-view.pem"), formatKey(signingKey));
  const others = [createKey("root"), createRsaKey(2048, 3), createRsaKey(3072, 65_537)];
  for (const [index, key] of others.entries()) write(join(copies, `other-${index}`), formatKey(key));

  const output = await backUpHost(backup, files.directory);
  expect(listNames(backup).filter((name) => /^copies\/|^drive\/|root\.key|fog-view\.pem/.test(name))).toEqual(
    others.map((_, index) => `copies/other-${index}`),
  );
  expect(readFileSync(backup, "latin1")).not.toContain(rootPem.split("\n")[2]);
  expect(output).toContain(`${files.rootKey} contains the root key, and is not in this backup`);
  expect(output).toContain("fog-view.pem contains an enclave signing key");
  expect(output).toContain("root-11 contains an encrypted key");
});

test("an offline key in a file with another use fails the backup", async () => {
  const { files, backup, parent } = await prepareHost();
  const rootPem = readFileSync(files.rootKey, "utf8");
  const bundle = join(files.directory, "bundle.pem");
  write(bundle, readFileSync(files.rootCertificate));
  for (const [path, key] of [
    [files.rootCertificate, rootPem],
    [bundle, rootPem],
    [join(parent, "etc/client.key"), formatKey(signingKey)],
  ] as const) {
    const original = readFileSync(path);
    appendFileSync(path, key);
    await expect(backUpHost(backup, files.directory)).rejects.toThrow(`${path} contains`);
    write(path, original);
  }
  expect(readdirSync(join(backup, ".."))).toEqual([]);

  // The root key's own file is omitted whatever it contains, and the host's own encrypted key is kept.
  renameSync(bundle, files.rootKey);
  appendFileSync(files.rootKey, readFileSync(files.reportChain));
  const encrypted = createKey("root").export({
    type: "pkcs8",
    format: "pem",
    cipher: "aes-256-cbc",
    passphrase: "secret",
  });
  write(join(parent, "etc/client.key"), encrypted);
  await backUpHost(backup, files.directory);
  expect(listNames(backup).filter((name) => name.endsWith("root.key"))).toEqual([]);
  expect(listNames(backup)).toContain(`external${parent}/etc/client.key`);
});

test("a backup replaces only a backup of the same host", async () => {
  const { files, backup } = await prepareHost();
  const other = await prepareHost();
  await backUpHost(backup, files.directory);
  write(join(files.keys, "server-1"), "a rotated key");
  await backUpHost(backup, files.directory);
  expect(listNames(backup)).toContain("keys/server-1");

  const before = readFileSync(backup);
  await expect(backUpHost(backup, other.files.directory)).rejects.toThrow("another Fog");
  const config = readFileSync(files.config, "utf8");
  write(files.config, config.replace("localhost:8443", "localhost:8444"));
  await expect(backUpHost(backup, files.directory)).rejects.toThrow("another Fog");
  write(files.config, config.replace(":8090", ":8091"));
  await expect(backUpHost(backup, files.directory)).rejects.toThrow("another host");
  expect(readFileSync(backup)).toEqual(before);
  await expect(backUpHost(other.files.token, files.directory)).rejects.toThrow("so it is not replaced");
  await expect(backUpHost(join(backup, "../missing/host.tar"), files.directory)).rejects.toThrow("not found");
});

test("backups inside the host's directory do not contain each other", async () => {
  const { files } = await prepareHost();
  for (const name of ["a.tar", "b.tar"]) await backUpHost(join(files.directory, name), files.directory);
  expect(listNames(join(files.directory, "a.tar")).filter((name) => name.includes(".tar"))).toEqual([]);
  expect(await backUpHost(join(files.directory, "a.tar"), files.directory)).toContain(
    "b.tar is another backup",
  );
  expect(existsSync(join(files.directory, "a.tar.unverified"))).toBe(false);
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
  await backUpHost(backup, files.directory);

  const bytes = readArchive(backup).entries.get("keys/server-0")?.bytes;
  expect(bytes?.equals(Buffer.alloc(100_000, bytes[0]))).toBe(true);
  expect(listNames(backup)).not.toContain("keys/server-0.part");
});
