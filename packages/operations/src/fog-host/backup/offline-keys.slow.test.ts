import { generateKeyPairSync } from "node:crypto";
import { expect, test } from "vitest";
import { createKey, formatKey, issueRoot } from "../setup/certificates.ts";
import { findOfflineKey } from "./offline-keys.ts";

const createRsaKey = (modulusLength: number, publicExponent: number) =>
  generateKeyPairSync("rsa", { modulusLength, publicExponent }).privateKey;
const rootKey = createKey("root");
const root = issueRoot(rootKey);
const find = (contents: string | Buffer) => findOfflineKey(Buffer.from(contents), root);

test.for([
  ["the root key", rootKey, "sec1"],
  ["an enclave signing key", createRsaKey(3072, 3), "pkcs1"],
] as const)("%s is found as PEM and as DER", ([name, key, type]) => {
  const pem = formatKey(key);
  for (const contents of [
    `${root}${formatKey(createKey("report"))}${pem}`,
    key.export({ type, format: "pem" }),
    key.export({ type, format: "der" }),
    key.export({ type: "pkcs8", format: "der" }),
    Buffer.from(`\ufeff${pem.replaceAll("\n", "\r\n")}`, "utf16le"),
    pem.replaceAll("\n", "\n# "),
  ])
    expect(find(contents)).toBe(name);
});

test("other keys and large files are accepted", () => {
  for (const key of [createKey("root"), createRsaKey(2048, 3), createRsaKey(3072, 65_537)])
    expect(find(formatKey(key))).toBeUndefined();
  expect(find(`-----BEGIN PRIVATE KEY-----${"A".repeat(8e6)}`)).toBeUndefined();
});
