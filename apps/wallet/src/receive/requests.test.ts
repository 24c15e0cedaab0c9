import { expect, test } from "vitest";
import type { HistoryEntry } from "../session/session.ts";
import { memoryVault } from "../session/testing/memory-vault.ts";
import { sampleEntry } from "../session/testing/sample-session.ts";
import type { StoredRequest } from "../vault/records/request-records.ts";
import { Requests, requestStateOf } from "./requests.ts";

const request: StoredRequest = {
  ...{ id: (1n << 64n) - 1n, code: "code", amount: 10n, tokenId: 0n, note: "Tea" },
  at: new Date("2026-01-02T03:04:05Z"),
};

const paid = (amount: bigint, change: Partial<HistoryEntry> = {}): HistoryEntry =>
  sampleEntry(0, { kind: "received", amount, paymentRequestId: request.id, ...change });

test("stores requests, newest first, until they are removed", async () => {
  const vault = memoryVault();
  const requests = await Requests.open(vault, "a");
  await requests.add(request);
  await requests.add({ ...request, id: 2n, amount: undefined });
  const again = await Requests.open(vault, "a");
  expect(again.all.value).toEqual([{ ...request, id: 2n, amount: undefined }, request]);
  await again.remove(2n);
  expect(again.all.value).toEqual([request]);
});

test("marks a request as paid once the full amount arrives in the requested token", () => {
  const others = [paid(50n, { paymentRequestId: 3n }), paid(50n, { tokenId: 1n })];
  expect(requestStateOf(request, others)).toMatchObject({ state: "open", received: 0n });
  expect(requestStateOf(request, [...others, paid(4n)])).toMatchObject({ state: "partial", received: 4n });
  expect(requestStateOf(request, [paid(4n), paid(7n)])).toMatchObject({ state: "paid", received: 11n });
  expect(requestStateOf({ ...request, amount: undefined }, [paid(1n)]).state).toBe("paid");
  expect(requestStateOf({ ...request, amount: undefined }, []).state).toBe("open");
});

test("lists payments in another token without counting them, and ignores empty and outgoing payments", () => {
  const otherToken = paid(50n, { tokenId: 1n });
  const history = [otherToken, paid(0n), paid(10n, { kind: "sent" })];
  expect(requestStateOf(request, history)).toEqual({ state: "open", received: 0n, payments: [otherToken] });
});
