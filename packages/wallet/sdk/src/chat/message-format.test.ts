import { createDecipheriv, hkdfSync } from "node:crypto";
import { AccountKey, DEFAULT_SUBADDRESS, encodePrintable } from "@mobilecoin-ts/account";
import { bytesToHex, schnorrkelSign, utf8 } from "@mobilecoin-ts/crypto";
import { describe, expect, test } from "vitest";
import { MAX_MESSAGE_LENGTH, MAX_NOTE_LENGTH, MAX_USER_LENGTH } from "./limits.ts";
import { MessageFormat } from "./message-format.ts";
// Release 0.11 wrote these messages. Every later release must read them.
import FIXED from "./testing/messages.json" with { type: "json" };

const domain = "example.org";
const ACCOUNTS = {
  alice: AccountKey.fromRootEntropy(new Uint8Array(32).fill(1)),
  bob: AccountKey.fromRootEntropy(new Uint8Array(32).fill(2)),
};
const AUTHORS = {
  address: "bob",
  request: "bob",
  payment: "alice",
  decline: "alice",
  withdraw: "bob",
} as const;
const OUTPUT = "9c53534d0dbe961d8b4375078cb90df31683ea247953a1e88453a93c81fdf057";
const REQUEST_ID = 6922413646427193814n;
const AMOUNT = { value: 2_000_000_000_000n, tokenId: 0n };
const INVALID = { kind: "unreadable", status: "invalid" };

type User = keyof typeof ACCOUNTS;
type Kind = keyof typeof AUTHORS;

function read(user: User, kind: Kind, edits: object = {}, input: { author?: string; address?: string } = {}) {
  const text = JSON.stringify({ ...FIXED[kind], ...edits });
  return new MessageFormat(ACCOUNTS[user]).read({ domain, user }, { author: AUTHORS[kind], text, ...input });
}

describe("a fixed message", () => {
  test("of each kind is read", () => {
    const { address, request, payment } = FIXED;
    const from = { code: address.fromAddress, isOwn: false };
    expect(read("alice", "address")).toMatchObject({
      kind: "address",
      author: "bob",
      from,
      time: address.time,
    });
    const terms = read("alice", "request");
    expect(terms).toMatchObject({
      kind: "request",
      isSigned: true,
      to: "alice",
      toAddress: { isOwn: true },
      code: request.content,
      requestId: REQUEST_ID,
      amount: AMOUNT,
      note: "Lunch",
      expiresAt: 4e12,
      key: expect.any(String),
    });
    const name = "name" in terms ? terms.name : "";
    expect(read("bob", "decline")).toMatchObject({ kind: "decline", author: "alice", name });
    expect(read("alice", "withdraw")).toMatchObject({ kind: "withdraw", author: "bob", name });

    const paid = { kind: "payment", to: "bob", output: OUTPUT, requestId: REQUEST_ID, time: payment.time };
    expect(read("bob", "payment")).toMatchObject({ ...paid, claimed: AMOUNT, own: undefined });
    const own = { amount: AMOUNT, blockIndex: 3n };
    expect(read("alice", "payment")).toMatchObject({ ...paid, claimed: undefined, own });
  });

  test.each(["address", "request", "decline", "withdraw"] as const)("%s is written identically", (kind) => {
    const user = AUTHORS[kind];
    const { time, to, toAddress, content, expiresAt } = { ...FIXED.request, ...FIXED[kind] };
    const fields = {
      address: { kind: "address", time },
      request: { kind: "request", time, to, toAddress, content, expiresAt },
      decline: { kind: "decline", time, content },
      withdraw: { kind: "withdraw", time, content },
    } as const;
    expect(new MessageFormat(ACCOUNTS[user]).write({ domain, user }, fields[kind])).toBe(
      JSON.stringify(FIXED[kind]),
    );
  });

  test("has the `own` field that the specification describes", () => {
    const { own, to, toAddress } = FIXED.payment;
    const bytes = Buffer.from(own, "hex");
    const key = hkdfSync("sha512", ACCOUNTS.alice.viewPrivateKey.toBytes(), "mobilecoin-ts chat own", "", 32);
    const cipher = createDecipheriv("aes-256-gcm", Buffer.from(key), bytes.subarray(0, 12));
    cipher
      .setAAD(utf8(JSON.stringify([domain, "alice", to, toAddress, OUTPUT])))
      .setAuthTag(bytes.subarray(-16));
    const facts = Buffer.concat([cipher.update(bytes.subarray(12, -16)), cipher.final()]);
    expect([0, 8, 16].map((offset) => facts.readBigUInt64LE(offset))).toEqual([AMOUNT.value, 0n, 3n]);
  });
});

describe("a proof", () => {
  test("is valid for one domain, one user and one address", () => {
    const format = new MessageFormat(ACCOUNTS.alice);
    const check = (at: string, author: string, edits: object = {}) =>
      format.read(
        { domain: at, user: "alice" },
        { author, text: JSON.stringify({ ...FIXED.address, ...edits }) },
      );
    // The valid message comes first, so that a cached verdict would be reused.
    expect(check(domain, "bob").kind).toBe("address");
    expect(check("example.com", "bob")).toMatchObject(INVALID);
    expect(check(domain, "carol")).toMatchObject(INVALID);
    expect(check(domain, "bob", { fromAddress: FIXED.payment.fromAddress })).toMatchObject(INVALID);
    const { proof } = FIXED.address;
    for (const other of [
      FIXED.payment.proof,
      undefined,
      [proof],
      `${proof}00`,
      `zz${proof}`,
      proof.toUpperCase(),
    ])
      expect(check(domain, "bob", { proof: other })).toMatchObject(INVALID);
  });

  test("cannot be replaced by a Fog authority signature of the same bytes", () => {
    const statement = utf8(JSON.stringify([domain, "bob", FIXED.address.fromAddress]));
    const key = ACCOUNTS.bob.subaddressViewPrivateKey(DEFAULT_SUBADDRESS);
    const proof = bytesToHex(schnorrkelSign(key, "Fog authority signature", statement));
    expect(read("alice", "address", { proof })).toMatchObject(INVALID);
    // The first half is the nonce's commitment. An equal one would reveal the key.
    expect(proof.slice(0, 64)).not.toBe(FIXED.address.proof.slice(0, 64));
  });

  test("may be omitted only if the server vouches for the same address", () => {
    const unsigned = { proof: undefined, time: undefined };
    const address = FIXED.address.fromAddress;
    expect(read("alice", "request", unsigned, { address })).toMatchObject({ isSigned: false, time: 0 });
    expect(read("alice", "address", unsigned, { address })).toMatchObject({ kind: "address", time: 8.64e15 });
    expect(read("alice", "request", unsigned, { address: FIXED.payment.fromAddress })).toMatchObject(INVALID);
    expect(read("alice", "address", {}, { author: "carol", address })).toMatchObject(INVALID);
  });

  test.each(["viewPublicKey", "spendPublicKey"])(
    "cannot claim an address whose %s is the identity",
    (field) => {
      const address = encodePrintable({
        kind: "publicAddress",
        address: { ...ACCOUNTS.bob.defaultSubaddress, [field]: new Uint8Array(32) },
      });
      expect(read("alice", "address", { fromAddress: address, proof: undefined }, { address })).toMatchObject(
        INVALID,
      );
    },
  );
});

test("`own` counts only for the payment that it was written for", () => {
  const { own, fromAddress } = FIXED.payment;
  for (const edits of [
    { to: "carol" },
    { toAddress: fromAddress },
    { own: `00${own.slice(2)}` },
    { own: [own] },
  ])
    expect(read("alice", "payment", edits)).toMatchObject({ kind: "payment", own: undefined });
});

test.each<[Kind, object]>([
  ["address", { mobilecoin: "1" }],
  ["address", { kind: 1 }],
  ["address", { fromAddress: FIXED.request.content }],
  ["address", { time: undefined }],
  ["address", { time: -1 }],
  ["address", { time: 0.5 }],
  ["address", { padding: "x".repeat(MAX_MESSAGE_LENGTH) }],
  ["payment", { to: "alice" }],
  ["payment", { to: 1 }],
  ["payment", { to: "x".repeat(MAX_USER_LENGTH + 1) }],
  ["payment", { toAddress: "x" }],
  ["payment", { content: "x" }],
  ["payment", { content: 1 }],
  ["payment", { note: 1 }],
  ["payment", { note: "x".repeat(MAX_NOTE_LENGTH + 1) }],
  ["request", { content: FIXED.request.fromAddress }],
  ["request", { expiresAt: "tomorrow" }],
  ["request", { addressTime: "today" }],
  ["decline", { content: undefined }],
])("a malformed %s is invalid (%#)", (kind, edits) => {
  expect(read("bob", kind, edits)).toMatchObject(INVALID);
});

test("a request must have its author's address", () => {
  const { fromAddress, proof } = FIXED.payment;
  expect(read("bob", "request", { fromAddress, proof, to: "bob" }, { author: "alice" })).toMatchObject(
    INVALID,
  );
});

test("another version or kind is unverified, and an unknown field is ignored", () => {
  for (const edits of [{ mobilecoin: 2 }, { kind: "poll" }])
    expect(read("alice", "address", edits)).toMatchObject({ kind: "unreadable", status: "unverified" });
  expect(read("alice", "address", { color: "blue" })).toEqual(read("alice", "address"));
});
