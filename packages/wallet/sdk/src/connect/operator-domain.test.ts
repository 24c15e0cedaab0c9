import { expect, test } from "vitest";
import { guessOperatorDomain } from "./operator-domain.ts";

test.each([
  ["node1.prod.Example.com.", "example.com"],
  ["fog.example.co.uk", "example.co.uk"],
  ["192.0.2.1", "192.0.2.1"],
  ["[::1]", "[::1]"],
  ["localhost", "localhost"],
])("the operator of %s is %s", (host, domain) => {
  expect(guessOperatorDomain(host)).toBe(domain);
});
