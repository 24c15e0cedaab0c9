import { expect, test } from "vitest";
import { clientKey } from "./client-key.ts";

test.each([
  ["ignores the header by default", "192.0.2.1", "198.51.100.7", 0, "192.0.2.1"],
  ["ignores entries that the client wrote", "192.0.2.1", "203.0.113.9, 198.51.100.7", 1, "198.51.100.7"],
  ["skips an inner proxy", "192.0.2.1", "203.0.113.9, 198.51.100.7:5123, 192.0.2.2", 2, "198.51.100.7"],
  ["uses the peer if entries are missing", "192.0.2.1", "198.51.100.7", 2, "192.0.2.1"],
  ["uses the peer if the entry is invalid", "192.0.2.1", "unknown", 1, "192.0.2.1"],
  ["unwraps a mapped IPv4 address", "::ffff:192.0.2.1", "", 0, "192.0.2.1"],
  ["groups an IPv6 network", "2001:DB8:0:07:1:2:3:4", "", 0, "2001:db8:0:7"],
  ["expands an abbreviated IPv6 address", "::1", "[2001:db8::7:1:2:3:4]:443", 1, "2001:db8:0:7"],
])("%s", (_, peer, forwardedFor, trustedProxies, key) => {
  expect(clientKey(peer, forwardedFor, trustedProxies)).toBe(key);
});
