import { readRoute } from "@mobilecoin-ts/ui/route";
import { expect, test } from "vitest";
import { addReturnUrl, readReturnUrl } from "./return-url.ts";

const read = (url: string) => readReturnUrl(readRoute(`/pay?return=${encodeURIComponent(url)}`));

test.each([
  "",
  "javascript:void 0",
  " JavaScript:void 0",
  "data:text/html,a",
  "blob:https://shop.invalid/1",
  "//shop.invalid",
  "/settings",
  "https://",
  "https://shop.invalid@other.invalid",
  "https://:a@other.invalid",
])("ignores the return URL %j", (url) => {
  expect(read(url)).toBeUndefined();
});

test("a host with lookalike letters is converted to Punycode", () => {
  expect(read("http://sh\u043ep.invalid")?.host).toMatch(/^xn--/);
});

test.each(["/pay?code=a", "/pay/status/1"])("%s carries a return URL unchanged", (path) => {
  const url = new URL("https://shop.invalid:8443/a%20b?c=1+2&code=3#d");
  expect(readReturnUrl(readRoute(addReturnUrl(path, url)))?.href).toBe(url.href);
  expect(addReturnUrl(path, undefined)).toBe(path);
});
