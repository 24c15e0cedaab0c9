import { hexToBytes } from "@mobilecoin-ts/crypto";
import { authToken } from "@mobilecoin-ts/wire";
import { expect, test } from "vitest";
import { createClientAuthenticator } from "./client-tokens.ts";

const A = "a1".repeat(32);
const B = "b2".repeat(32);
const C = "c3".repeat(32);

function issue(secret: string, ageSeconds = 0) {
  const time = BigInt(Math.floor(Date.now() / 1000) - ageSeconds);
  return { username: "ann", password: authToken(hexToBytes(secret), "ann", time) };
}

test("accepts the current tokens of each listed secret, and no others", () => {
  const both = createClientAuthenticator([A, B]);
  for (const secret of [A, B]) {
    expect(both.authenticate(issue(secret))).toEqual({ ok: true, username: "ann" });
    expect(both.authenticate(issue(secret, 86_401))).toMatchObject({ failure: "ExpiredAuthorizationToken" });
  }
  expect(both.authenticate(issue(C))).toEqual({ ok: false, failure: "InvalidAuthorizationToken" });
  expect(both.authenticate(undefined)).toEqual({ ok: false, failure: "Unauthenticated" });

  const one = createClientAuthenticator([A]);
  expect([A, B].map((secret) => one.authenticate(issue(secret)).ok)).toEqual([true, false]);
});

test("needs no token without secrets", () => {
  expect(createClientAuthenticator(undefined).authenticate(undefined).ok).toBe(true);
});
