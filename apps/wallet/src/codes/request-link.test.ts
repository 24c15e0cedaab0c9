import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { readRoute } from "@mobilecoin-ts/ui/route";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { formatStep, readLinkedRequest, retireLink, trackLink } from "./request-link.ts";

const address = AccountKey.fromRootEntropy(new Uint8Array(32)).defaultSubaddress;
const createCode = (paymentId: bigint) =>
  encodePrintable({
    kind: "paymentRequest",
    request: { address, value: 1n, tokenId: 0n, memo: "", paymentId },
  });
const track = (code: string, visitId: string) =>
  trackLink(readRoute(formatStep("/pay", code, undefined)), visitId);

beforeEach(() => {
  // As in a browser, the items are the storage's own properties.
  const items: Record<string, string> = Object.create({
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => Reflect.set(items, key, value),
    removeItem: (key: string) => Reflect.deleteProperty(items, key),
  });
  vi.stubGlobal("sessionStorage", items);
});
afterEach(() => void vi.unstubAllGlobals());

test.each(["/pay", "/pay/amount", "/pay/check"])("%s carries a link's code", (path) => {
  const returnUrl = new URL("https://shop.invalid/?code=b");
  expect(readLinkedRequest(readRoute(formatStep(path, "a&b", returnUrl)))).toBe("a&b");
  expect(readLinkedRequest(readRoute(formatStep(path, undefined, returnUrl)))).toBeUndefined();
});

test("other pages hold no link", () => {
  expect(readLinkedRequest(readRoute("/gifts/take?code=a"))).toBeUndefined();
  track(createCode(1n), "1");
  retireLink(createCode(1n), "first");
  expect(trackLink(readRoute("/pay"), "1")).toBeUndefined();
});

test("confirming retires the earlier visits to a link in any notation, but no other link and no later visit", () => {
  const code = createCode(1n);
  const other = createCode(2n);
  const visits = [code, `mob:///b58/${code}`, code.replace(/.{60}/g, "$&\n"), other, "mistyped"];
  const trackAll = () => visits.map((text, i) => track(text, `${i}`));
  expect(trackAll().filter(Boolean)).toEqual([]);
  retireLink(code, "first");
  expect(trackAll()).toEqual(["first", "first", "first", undefined, undefined]);

  expect(track(code, "later")).toBeUndefined();
  retireLink(code, "second");
  expect([track(code, "0"), track(code, "later")]).toEqual(["first", "second"]);
  expect(JSON.stringify(sessionStorage)).not.toContain(other.slice(0, 9));
});
