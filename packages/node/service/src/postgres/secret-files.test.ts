import { generateKeyPairSync } from "node:crypto";
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import tls from "node:tls";
import { expect, onTestFinished, test, vi } from "vitest";
import { selfSigned } from "../testing/self-signed.ts";
import { passwordFor } from "./password-file.ts";
import { settingsOf } from "./settings.ts";
import { tlsOptions } from "./tls-options.ts";

const DATABASE_URL = "postgres://fog@db/recovery";

/** Simulates a platform until the test ends, and returns a temporary home directory. */
function simulate(platform: NodeJS.Platform): string {
  const home = mkdtempSync(join(tmpdir(), "postgres-"));
  const actual = process.platform;
  Object.defineProperty(process, "platform", { value: platform });
  onTestFinished(() => {
    Object.defineProperty(process, "platform", { value: actual });
    rmSync(home, { recursive: true });
  });
  return home;
}

function writeSecrets(home: string, mode: number, encode = (text: string) => Buffer.from(text)) {
  const write = (name: string, content: string) => {
    writeFileSync(join(home, name), encode(content));
    chmodSync(join(home, name), mode);
    return join(home, name);
  };
  const { cert, key } = selfSigned("fog");
  const settings = settingsOf(DATABASE_URL, {
    HOME: home,
    PGPASSFILE: write("passwords", "*:*:*:*:example\r\n"),
    PGSSLCERT: write("cert", cert),
    PGSSLKEY: write("key", key),
  });
  return {
    readPassword: () => passwordFor(settings, settings.hosts[0]!),
    loadKey: () => tlsOptions(settings.tls, "db"),
  };
}

test("Windows accepts secret files with mode 0666, which it reports for every writable file", async () => {
  const { readPassword, loadKey } = writeSecrets(simulate("win32"), 0o666);
  expect(await readPassword()).toBe("example");
  expect(loadKey).not.toThrow();
});

test.each(["666", "620", "604"])("Linux rejects secret files with mode %s", async (mode) => {
  const { readPassword, loadKey } = writeSecrets(simulate("linux"), Number.parseInt(mode, 8));
  await expect(readPassword()).rejects.toThrow("accessible to other users");
  expect(loadKey).toThrow("accessible to other users");
});

test("secret files may be UTF-16 with a BOM", async () => {
  const encode = (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le");
  const { readPassword, loadKey } = writeSecrets(simulate(process.platform), 0o600, encode);
  expect(await readPassword()).toBe("example");
  expect(loadKey).not.toThrow();
});

test("a password that is not valid UTF-8 is rejected instead of altered", async () => {
  const encode = (text: string) => Buffer.from(text.replace("example", "exämple"), "latin1");
  const { readPassword } = writeSecrets(simulate(process.platform), 0o600, encode);
  await expect(readPassword()).rejects.toThrow("passwords, line 1, column 11: invalid UTF-8");
});

test("an empty root certificate file does not select the default roots", () => {
  const home = simulate(process.platform);
  writeFileSync(join(home, "root"), "");
  using createContext = vi.spyOn(tls, "createSecureContext");
  tlsOptions(settingsOf(DATABASE_URL, { HOME: home, PGSSLROOTCERT: join(home, "root") }).tls, "db");
  expect(createContext).toHaveBeenCalledWith(expect.objectContaining({ ca: [""] }));
});

test("a client key with another algorithm than its certificate is rejected", () => {
  const home = simulate(process.platform);
  const { loadKey } = writeSecrets(home, 0o600);
  const { privateKey } = generateKeyPairSync("ed25519");
  writeFileSync(join(home, "key"), privateKey.export({ type: "pkcs8", format: "pem" }));
  expect(loadKey).toThrow("expected a private key of type ec, got ed25519");
});

test("Windows defaults to the files in APPDATA, but keeps using an existing ~/.postgresql", () => {
  const home = simulate("win32");
  const env = { HOME: home, APPDATA: join(home, "Roaming") };
  expect(settingsOf(DATABASE_URL, env)).toMatchObject({
    passwordFile: join(home, "Roaming/postgresql/pgpass.conf"),
    tls: { rootCertificate: join(home, "Roaming/postgresql/root.crt") },
  });
  mkdirSync(join(home, ".postgresql"));
  expect(settingsOf(DATABASE_URL, env).tls.rootCertificate).toBe(join(home, ".postgresql/root.crt"));
});
