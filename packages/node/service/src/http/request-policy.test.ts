import { expect, test } from "vitest";
import { requestPolicy } from "./request-policy.ts";

const policy = requestPolicy({
  allowedHosts: ["Wallet.Example.com:9090"],
  allowedOrigins: ["https://shop.example:443/", "app://wallet/"],
});

test.each([
  ...["127.0.0.1:9090", "10.0.0.7", "[::1]:9090", "localhost", "LOCALHOST.:1", "full_service:9090"],
  ...["wallet.example.com", "wallet.example.com.:443"],
])("accepts the host %s", (host) => {
  expect(policy({ headers: { host } })).toBeUndefined();
});

test.each([
  ...["page.example", "127.0.0.1.page.example", "localhost.page.example", "1.2.3.4.5", "page.", "page.local"],
  ...["[page.example]", "localhost:1@page.example", "a.wallet.example.com"],
])("rejects the host %s over HTTP/1.1 and HTTP/2", (host) => {
  expect(policy({ headers: { host } })).toMatch(/host name/);
  expect(policy({ headers: { ":authority": host, host: "localhost" } })).toMatch(/host name/);
  expect(requestPolicy({ acceptsAnyHost: () => true })({ headers: { host } })).toBeUndefined();
});

test.each([
  ["https://shop.example", "text/plain", true],
  ["http://shop.example", "application/json", false],
  ["http://localhost", "application/json", false],
  ["file://", "application/json", true],
  ["null", "application/json", true],
  ["null", "text/plain; application/json", false],
  ["null", undefined, false],
])("a POST from %s with the content type %s is accepted: %s", (origin, type, isAccepted) => {
  const headers = { host: "localhost", origin, "content-type": type };
  expect(policy({ method: "POST", headers }) === undefined).toBe(isAccepted);
});

test("rejects settings that could never match", () => {
  for (const origin of ["shop.example", "localhost:3000", "https://*.example"]) {
    expect(() => requestPolicy({ allowedOrigins: [origin] })).toThrow(`invalid allowed origin "${origin}"`);
  }
  expect(() => requestPolicy({ allowedHosts: ["*.example"] })).toThrow("invalid allowed host");
});
