import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, encodeAccountKey } from "@mobilecoin-ts/account";
import { aesGcm, concat, hexToBytes, utf8 } from "@mobilecoin-ts/crypto";
import { OldDataWriter } from "@mobilecoin-ts/ledger-store/internal";
import { f, message } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { readMobilecoind } from "./read-mobilecoind.ts";

// The reference's test of its key derivation has this password, salt and key.
const PASSWORD = new Uint8Array(32).fill(42);
const SALT = new Uint8Array(32).fill(9);
const KEY = hexToBytes("676b2285f4ad2cf4d6f08744b3634d77c3c7c4f8e9d2bdc3fa507630f0647b8d");

const versionCodec = message<{ format: bigint }>("MetadataVersion", { format: f.uint64(1) });
const monitorCodec = message<{ accountKey: Uint8Array; count: bigint }>("MonitorData", {
  accountKey: f.bytes(1),
  count: f.uint64(3),
});
const MONITOR = monitorCodec.encode({ accountKey: encodeAccountKey(AccountKey.random()), count: 10n });

function encrypt(plaintext: Uint8Array, nonceByte: number): Uint8Array {
  const nonce = new Uint8Array(12).fill(nonceByte);
  return concat(
    Uint8Array.of(1),
    nonce,
    aesGcm.encrypt(KEY, nonce, utf8("mc_mobilecoind_db_v1\x01"), plaintext),
  );
}

const ENCRYPTED = {
  format: 20261016n,
  marker: encrypt(utf8("true"), 1),
  salt: SALT,
  monitor: encrypt(MONITOR, 2),
  password: PASSWORD,
};
const PLAIN = { marker: undefined, salt: undefined, monitor: MONITOR, password: undefined };
type Changes = { [Name in keyof typeof ENCRYPTED]?: (typeof ENCRYPTED)[Name] | undefined };

/** Writes a database with one monitor, and returns the monitors that are read from it. */
function read(changes: Changes) {
  const { format, marker, salt, monitor, password } = { ...ENCRYPTED, ...changes };
  using directory = mkdtempDisposableSync(join(tmpdir(), "mobilecoind-"));
  {
    using writer = new OldDataWriter(join(directory.path, "data.mdb"));
    const addSetting = writer.createTable("db_crypto");
    if (marker) addSetting(utf8("db_encrypted"), marker);
    if (salt) addSetting(utf8("key_salt"), salt);
    writer.createTable("mobilecoind_db:monitor_store:monitor_id_to_monitor_data")(
      new Uint8Array(32),
      monitor!,
    );
    if (format)
      writer.createTable("mobilecoind_db_metadata")(utf8("version"), versionCodec.encode({ format }));
    writer.finish();
  }
  return readMobilecoind(directory.path, password).monitors;
}

test.for<[string, Changes]>([
  ["an encrypted database of 8.0", {}],
  ["an unencrypted database of 8.0", PLAIN],
  ["an encrypted database without a version record", { format: undefined }],
  ["an unencrypted database of 7.0", { ...PLAIN, format: 20200805n }],
])("reads %s", ([, changes]) => {
  expect(read(changes)).toMatchObject([{ numSubaddresses: 10n }]);
});

test.for<[string, Changes, string, string]>([
  ["a wrong password", { password: new Uint8Array(32) }, "WrongPassphrase", "UnlockDb"],
  ["a missing password", { password: undefined }, "WrongPassphrase", "UnlockDb"],
  ["a missing salt", { salt: undefined }, "SourceDamaged", "salt"],
  ["a short salt", { salt: SALT.subarray(1) }, "SourceDamaged", "salt"],
  [
    "a short salt without a version record",
    { salt: SALT.subarray(1), format: undefined },
    "SourceDamaged",
    "salt",
  ],
  ["a truncated marker", { marker: ENCRYPTED.marker.subarray(0, 28) }, "SourceDamaged", "truncated"],
  ["another record version", { marker: ENCRYPTED.marker.with(0, 2) }, "SourceDamaged", "got 2"],
  ["an altered monitor", { monitor: ENCRYPTED.monitor.with(1, 0) }, "SourceDamaged", "monitor"],
  ["a later format", { format: 20270101n }, "SourceUnsupported", "got 20270101"],
  ["a later format without encryption", { ...PLAIN, format: 20270101n }, "SourceUnsupported", "got 20270101"],
])("rejects %s", ([, changes, code, text]) => {
  expect(() => read(changes)).toThrow(
    expect.objectContaining({ code, message: expect.stringContaining(text) }),
  );
});
