import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");

test("Go live has at most 25 steps, numbered through the whole page", () => {
  const numbers = read("docs/operators/fog-go-live.md").match(/^\d+(?=\. )/gm) ?? [];
  expect(numbers.map(Number)).toEqual(Array.from(numbers, (_, index) => index + 1));
  expect(numbers.length).toBeLessThanOrEqual(25);
});

test("Run Fog quotes the HAProxy settings that Go live installs", () => {
  const findSettings = (text: string) => /^listen fog\n.*?(?=^ +server )/ms.exec(text)?.[0] ?? "";
  const installed = findSettings(read("deploy/fog/haproxy.cfg")).replace(/\$\{DOMAIN}/, "fog.example.com");
  expect(installed).toContain("httpchk");
  expect(findSettings(read("docs/operators/fog-quick-start.md"))).toBe(installed);
});
