import { expect, test } from "vitest";
import { addressOf, readRoute } from "./route.ts";

test.each([
  ["", "/", [], {}],
  ["#", "/", [], {}],
  ["#/", "/", [], {}],
  ["#/people/7", "/people/7", ["people", "7"], {}],
  ["#people//7/", "/people/7", ["people", "7"], {}],
  ["#/pay?to=a%26b&note=x?y", "/pay", ["pay"], { to: "a&b", note: "x?y" }],
  ["#/find/a%2Fb%20c", "/find/a%2Fb%20c", ["find", "a/b c"], {}],
  ["#/find/100%", "/find/100%", ["find", "100%"], {}],
])("parses %s as %s", (hash, path, parts, query) => {
  const route = readRoute(hash);
  expect({ ...route, query: Object.fromEntries(route.query) }).toEqual({ path, parts, query });
});

test("converts app routes to hash URLs and leaves other URLs unchanged", () => {
  expect(addressOf("/people/7")).toBe("#/people/7");
  expect(addressOf("https://example.com/")).toBe("https://example.com/");
});
