import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { expect, test, vi } from "vitest";
import { MAX_MESSAGE_LENGTH, MAX_NOTE_LENGTH } from "./limits.ts";
import { readUnverifiedMessage } from "./message-fields.ts";
import FIXED from "./testing/messages.json" with { type: "json" };

const read = (fields: object) => readUnverifiedMessage(JSON.stringify(fields));

test("returns only the kind and the note of each kind of message", () => {
  for (const kind of ["address", "decline", "withdraw"] as const)
    expect(read({ ...FIXED[kind], note: "ignored" })).toEqual({ kind, note: "" });
  expect(read({ ...FIXED.payment, note: "Pizza" })).toEqual({ kind: "payment", note: "Pizza" });
  expect(read({ ...FIXED.request, note: "ignored" })).toEqual({ kind: "request", note: "Lunch" });
});

test("reads the note of any encoded request, without a TextDecoder", ({ onTestFinished }) => {
  const address = AccountKey.fromRootEntropy(new Uint8Array(32).fill(1)).defaultSubaddress;
  const notes = ["", "100% ☕ für 🍕\n\u001a", "x".repeat(MAX_NOTE_LENGTH)];
  const requests = Array.from({ length: 2000 }, (_, i) => {
    const memo = notes[i % 500] ?? `note ${i}`;
    const request = {
      address,
      value: 2n ** BigInt(i % 64),
      tokenId: BigInt(i),
      memo,
      paymentId: 2n ** 64n - 1n,
    };
    return { memo, content: encodePrintable({ kind: "paymentRequest", request }) };
  });
  // A checksum can start with a zero byte, which base58 encodes separately.
  expect(requests.some(({ content }) => content.startsWith("1"))).toBe(true);
  vi.stubGlobal("TextDecoder", undefined);
  onTestFinished(() => void vi.unstubAllGlobals());
  for (const { memo, content } of requests) expect(read({ ...FIXED.request, content })?.note).toBe(memo);
});

test("returns undefined for anything that is not a readable message", () => {
  for (const text of ["", "hello", "null", "[]", "{", undefined, null, 1, {}])
    expect(Reflect.apply(readUnverifiedMessage, undefined, [text])).toBeUndefined();
  for (const edits of [
    { mobilecoin: 2 },
    { kind: "poll" },
    { note: {} },
    { note: "x".repeat(MAX_NOTE_LENGTH + 1) },
    { padding: "x".repeat(MAX_MESSAGE_LENGTH) },
    { kind: "request", content: 1 },
  ])
    expect(read({ ...FIXED.payment, ...edits })).toBeUndefined();
});

test("a damaged request code never makes it throw", () => {
  const { content, fromAddress } = FIXED.request;
  for (const code of ["", "0", "111", fromAddress])
    expect(read({ ...FIXED.request, content: code })?.note).toBe("");
  for (let i = 0; i < content.length; i++)
    for (const code of [content.slice(i), `${content.slice(0, i)}z${content.slice(i + 1)}`])
      expect(read({ ...FIXED.request, content: code })?.kind).toBe("request");
});
