import { AccountKey } from "@mobilecoin-ts/account";
import { aesGcm, concat, hkdfSha512, u32le, utf8 } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { expect, test } from "vitest";
import { storeSecretOf } from "../wallet/open-wallet.ts";
import { RecordCipher } from "./record-cipher.ts";

const account = AccountKey.random();

test("every write has a fresh nonce, under a key that needs the view private key", async () => {
  const salt = "mobilecoin-ts wallet store";
  const secret = hkdfSha512({ salt, key: account.viewPrivateKey.toBytes(), length: 32 });
  const key = hkdfSha512({ salt, key: secret, info: "records", length: 32 });
  const content = utf8("content");
  using audit = new RandomnessAudit();
  const cipher = new RecordCipher(storeSecretOf(account));
  for (const sealed of await Promise.all([cipher.seal("name", content), cipher.seal("name", content)])) {
    const nonce = audit.claim("the nonce", 12, sealed.slice(20, 32));
    expect(aesGcm.decrypt(key, nonce, concat(u32le(1), utf8("name")), sealed.slice(32))).toEqual(content);
  }
});

test("both parts of a record's name depend on the store's secret", () => {
  const names = [account, AccountKey.random()].map((one) =>
    new RecordCipher(storeSecretOf(one)).name("kind", "id"),
  );
  expect(new Set(names.flatMap((name) => name.split("-"))).size).toBe(4);
});
