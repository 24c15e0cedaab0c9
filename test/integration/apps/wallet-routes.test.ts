/** The web wallet has no route table, so these tests find its routes in its routers and in its links. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { WALLET_ROUTES } from "./wallet-routes.ts";

const SOURCE = join(import.meta.dirname, "../../../apps/wallet/src");
const ADVICE = "add the route to wallet-routes.ts, so that equal-traffic.browser.test.ts visits it";

const read = (path: string) => readFileSync(join(SOURCE, path), "utf8");
const capture = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, match = ""]) => match);

const sources = readdirSync(SOURCE, { recursive: true, encoding: "utf8" })
  .filter((path) => /\.tsx?$/.test(path) && !/\.test\.|stories|testing|locales/.test(path))
  .map(read);
const sections = capture(read("shell/pages.ts"), /names: \[(.*?)\]/gs).flatMap((names) =>
  capture(names, /"(.+?)"/g),
);

/** Returns whether a link opens a listed route. A link may omit a route's last parameter. */
function isListed(link: string): boolean {
  const parts = link.split("/");
  return WALLET_ROUTES.some((route) => {
    const segments = route.split("/");
    const hasSameLength = segments.length === parts.length;
    const omitsParameter = segments.length === parts.length + 1 && segments.at(-1)?.startsWith(":");
    return (
      (hasSameLength || omitsParameter) && parts.every((part, i) => part === "*" || part === segments[i])
    );
  });
}

test("lists every section and every settings page", () => {
  const [table = ""] = capture(read("settings/settings-page.tsx"), /const PAGES.*?= \{(.*?)\n\};/gs);
  const settings = capture(table, /^ {2}"?([\w-]+)"?:/gm).map((name) => `/settings/${name}`);
  const links = [...sections.map((name) => (name === "home" ? "/" : `/${name}`)), ...settings];
  expect(links).toEqual(expect.arrayContaining(["/", "/gifts", "/settings/about"]));
  expect(
    links.filter((link) => !isListed(link)),
    ADVICE,
  ).toEqual([]);
});

test("lists the target of every link", () => {
  const pattern = new RegExp(`["\`]#?(/(?:${sections.join("|")})\\b[^"\`]*)`, "g");
  const links = sources
    .flatMap((source) => capture(source, pattern))
    .map((link) => link.replaceAll(/\$\{.*?\}/g, "*").replace(/\?.*/s, ""));
  expect(links).toContain("/pay/status/*");
  expect(
    links.filter((link) => !isListed(link)),
    ADVICE,
  ).toEqual([]);
});

test("lists every segment that a router compares", () => {
  const compared = sources.flatMap((source) => {
    const declared = capture(source, /const (\[.*?\]|\w+) = (?:route\.value\.)?parts\b/g);
    if (!source.includes("route.value")) return [];
    const names = [String.raw`parts\[\d\]`, ...declared.flatMap((names) => names.match(/\w+/g) ?? [])].join(
      "|",
    );
    const switches = capture(source, new RegExp(String.raw`switch \((?:${names})\) \{(.*?)\n {2}\}`, "gs"));
    return [
      ...capture(source, new RegExp(String.raw`\b(?:${names}) [!=]== "([\w-]+)"`, "g")),
      ...switches.flatMap((cases) => capture(cases, /case "([\w-]+)"/g)),
    ];
  });
  const listed = new Set(["home", ...WALLET_ROUTES.flatMap((route) => route.split("/"))]);
  expect(compared).toEqual(expect.arrayContaining(["check", "funding", "receipt", "take", "erase"]));
  expect(
    compared.filter((segment) => !listed.has(segment)),
    ADVICE,
  ).toEqual([]);
});
