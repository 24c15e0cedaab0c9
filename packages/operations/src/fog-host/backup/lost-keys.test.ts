import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { StateFile } from "@mobilecoin-ts/fog-ingest/internal";
import { expect, test } from "vitest";
import { listSiteFiles } from "../config/site-files.ts";
import { createKey, formatKey } from "../setup/certificates.ts";
import { write } from "../testing/backup-fixture.ts";
import type { Entry } from "./archive.ts";
import { findLostKeys } from "./lost-keys.ts";

/** A state file is its key, followed by the keys that the database had. */
type Host = Readonly<Record<string, string | readonly [key: number, ...published: number[]]>>;

async function compare(earlier: Host, current: Host): Promise<string[]> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-keys-"));
  const toKey = (id: number) => new Uint8Array(32).fill(id);
  const encode = async ([key, ...published]: readonly [number, ...number[]]) => {
    const file = new StateFile(join(directory.path, "state"));
    await file.write(
      { summary: { ingressPubkey: { data: toKey(key) } }, sealedIngressKey: toKey(key) },
      published.map((id) => ({
        ingressPublicKey: toKey(id),
        startBlock: 1n,
        publicKeyExpiry: 9n,
        retired: false,
        lost: false,
      })),
    );
    return readFileSync(file.path);
  };
  const toEntries = async (host: Host) => {
    const entries = new Map<string, Entry>();
    for (const [name, contents] of Object.entries(host)) {
      const bytes = typeof contents === "string" ? Buffer.from(contents) : await encode(contents);
      entries.set(name, { bytes, mode: 0o600, mtime: new Date(0), user: "", group: "" });
    }
    return entries;
  };
  const files = listSiteFiles(directory.path);
  if ("certificates/root.key" in current) write(files.rootKey, "");
  return findLostKeys(await toEntries(earlier), await toEntries(current), files);
}

const FIRST = "keys/server-0";
const SECOND = "keys/server-1";
const SEAL = "keys/seal/seal-root";
const AUTHORITY = "certificates/attestation/development-root-with-key.pem";
const ROOT = "certificates/root.key";
const REPORT = "certificates/report.key";
const TLS = "external/etc/tls.key";
const SECRET = "client-secret";
const tlsKey = formatKey(createKey("root"));
const secret = `${"a".repeat(64)}\n`;

test.for<[string, Host, Host]>([
  ["a first start", {}, { [FIRST]: [1, 1], [SEAL]: "a" }],
  ["a rotation", { [FIRST]: [1, 1], [SEAL]: "a" }, { [FIRST]: [1, 1, 2], [SECOND]: [2, 1, 2], [SEAL]: "a" }],
  [
    "a spare key's replacement",
    { [FIRST]: [1, 1], [SECOND]: [9, 1] },
    { [FIRST]: [1, 1, 2], [SECOND]: [2, 1, 2] },
  ],
  ["a key's move to another file", { [FIRST]: [1, 1] }, { [`${FIRST}.bak`]: [1, 1], [FIRST]: [2, 1] }],
  ["a damaged file's move", { [FIRST]: "damaged" }, { [`${FIRST}.bak`]: "damaged" }],
  ["a TLS key's renewal", { [TLS]: tlsKey }, { [TLS]: formatKey(createKey("root")) }],
  ["a move of TLS to a proxy", { [TLS]: tlsKey }, {}],
  ["a token secret's rotation", { [SECRET]: secret }, { [SECRET]: ` ${"B".repeat(64)} \r\n${secret}` }],
  ["a change to another file", { "fog.toml": `a = "${secret}"` }, { "fog.toml": "" }],
  ["the removal of other files", { "keys/first-start": "", "notes/server-0": "a" }, {}],
  ["the omission of a root key that the host has", { [ROOT]: "a" }, { [ROOT]: "a" }],
])("%s loses no key", async ([, earlier, current]) => {
  expect(await compare(earlier, current)).toEqual([]);
});

test.for<[string, Host, Host, string]>([
  ["a deleted key", { [FIRST]: [1, 1], [SECOND]: [2, 1, 2] }, { [SECOND]: [2, 1, 2] }, FIRST],
  ["a deleted spare key", { [FIRST]: [9, 1] }, {}, FIRST],
  ["a deleted copy", { [`${FIRST}.bak.2`]: [1, 1] }, {}, `${FIRST}.bak.2`],
  ["a replaced key", { [FIRST]: [1, 1] }, { [FIRST]: [9] }, FIRST],
  ["a replaced key without records", { [FIRST]: [1] }, { [FIRST]: [9] }, FIRST],
  ["a replaced key that was published later", { [FIRST]: [2, 1] }, { [FIRST]: [9, 1, 2] }, FIRST],
  ["an emptied spare key, which may have been published", { [FIRST]: [9, 1] }, { [FIRST]: "" }, FIRST],
  ["a replaced key that may be the first", { [FIRST]: [2] }, { [FIRST]: [9, 1] }, FIRST],
  ["a deleted spare key next to another", { [FIRST]: [1, 1], [SECOND]: [9, 1] }, { [FIRST]: [1, 1] }, SECOND],
  [
    "a replaced key next to another",
    { [FIRST]: [1, 1], [SECOND]: [2, 1, 2] },
    { [FIRST]: [1, 1], [SECOND]: [9, 1] },
    SECOND,
  ],
  ["a replaced report key", { [REPORT]: tlsKey }, { [REPORT]: formatKey(createKey("root")) }, REPORT],
  ["a replaced token", { token: secret }, { token: "b".repeat(64) }, "token"],
  ["a truncated TLS key", { [TLS]: tlsKey }, { [TLS]: tlsKey.slice(0, 60) }, TLS],
  ["a truncated token secret", { [SECRET]: secret }, { [SECRET]: secret.slice(1) }, SECRET],
  ["a lengthened token secret", { [SECRET]: secret }, { [SECRET]: `z${secret}${secret.trim()}z` }, SECRET],
  ["an emptied file", { [FIRST]: [1, 1] }, { [FIRST]: "" }, FIRST],
  ["a replaced damaged file", { [FIRST]: "damaged" }, { [FIRST]: "another" }, FIRST],
  ["a deleted sealing key", { [SEAL]: "a" }, {}, SEAL],
  ["a replaced sealing key", { [SEAL]: "a" }, { [SEAL]: "b" }, SEAL],
  ["a deleted development authority", { [AUTHORITY]: "a" }, {}, AUTHORITY],
  ["a root key that only the archive has", { [ROOT]: "a" }, {}, ROOT],
])("%s is lost", async ([, earlier, current, name]) => {
  expect(await compare(earlier, current)).toEqual([name]);
});
