import { expect, test } from "vitest";
import { addLinkTerms, isLinkExpired, readLinkTerms } from "./link-terms.ts";

const URI = "mob:///b58/code";
const terms = { total: 2n ** 64n - 1n, expiresAt: 1_800_000_000 };
const none = { total: undefined, expiresAt: undefined };
const link = addLinkTerms(URI, terms.total, terms.expiresAt);

test.each([link, `${link}.`, `(${link})`, `${link}#top`, `${link}&x=1`, link.replace(/.{9}/g, "$&\n> ")])(
  "reads the terms of %j",
  (text) => expect(readLinkTerms(text)).toEqual(terms),
);

test.each(["", "0", "-1800000000", "1e9", "0x10", "1800000000.5", "1800000000x", "9".repeat(21), "%"])(
  "ignores the value %j",
  (value) => expect(readLinkTerms(`${URI}?total=${value}&expires=${value}`)).toEqual(none),
);

test("ignores missing and repeated terms, and a time that is truncated or in milliseconds", () => {
  for (const text of ["code", URI, `${link}&total=5&expires=1900000000`, `${URI}?subtotal=5`])
    expect(readLinkTerms(text)).toEqual(none);
  for (const text of [link.slice(0, -1), `${link}000`])
    expect(readLinkTerms(text)).toEqual({ ...terms, expiresAt: undefined });
});

test("a link expires at its deadline, and never without one", () => {
  const deadline = terms.expiresAt * 1000;
  expect([deadline - 1, deadline].map((now) => isLinkExpired(terms, now))).toEqual([false, true]);
  expect(isLinkExpired(none, deadline)).toBe(false);
});
