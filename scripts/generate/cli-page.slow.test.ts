import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { buildCliPages, CLI_DIRECTORY } from "./cli-page.ts";

const pages = await buildCliPages();

test("the CLI reference is current", () => {
  const committed = readdirSync(CLI_DIRECTORY).map((name) => [
    name,
    readFileSync(join(CLI_DIRECTORY, name), "utf8"),
  ]);
  expect(Object.fromEntries(committed), "docs/reference/cli is out of date; run: npm run generate").toEqual(
    Object.fromEntries(pages),
  );
});

test("the pages do not depend on environment variables or on the clone's path", async () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("RUST_LOG", "debug");
  vi.stubEnv("MC_PEER_URI", "insecure-igp://localhost/");
  vi.stubEnv("MC_NO_API_KEY", "false");
  expect(await buildCliPages()).toEqual(pages);
  expect(process.env.RUST_LOG).toBe("debug");
  expect([...pages.values()].join()).not.toContain(join(import.meta.dirname, "../../docs"));
});

test("a subcommand's section has its options, defaults, variables and examples", () => {
  const section = pages
    .get("account.md")
    ?.split(/^## /m)
    .find((text) => text.startsWith("account import\n"));
  expect(section).toContain("mobilecoin account import [options] <name>");
  expect(section).toMatch(/^\| `--index <n>` \| .+ \| the file's index, or 0 \|/m);
  expect(section).toMatch(/^\| `--proxy <url>` \| .+ \| `MC_PROXY` \|$/m);
  expect(section).toContain("```sh\nmobilecoin account import alice\n");
});

test("no default is printed as an object", () => {
  expect([...pages.values()].join()).not.toContain("[object ");
});
