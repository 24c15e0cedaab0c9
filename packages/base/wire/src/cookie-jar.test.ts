import { expect, test } from "vitest";
import { CookieJar } from "./cookie-jar.ts";

test("sends cookies until they are removed, even if the platform joins them into one header", () => {
  const jar = new CookieJar();
  const headers = new Headers();
  headers.append("set-cookie", "route=a1; Path=/; Expires=Wed, 21 Oct 2026 07:28:00 GMT");
  headers.append("set-cookie", "b=2=3");
  headers.append("set-cookie", "no pair");
  jar.store(headers);
  expect(jar.header).toBe("route=a1; b=2=3");
  const joined = { get: () => "c=4; Expires=Thu, 01 Jan 2026 00:00:00 GMT; Path=/, b=; Max-Age=0" };
  jar.store(joined as unknown as Headers);
  expect(jar.header).toBe("route=a1; c=4");
  jar.clear();
  expect(jar.header).toBeUndefined();
});
