import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { userPath } from "./user-path.ts";

/** An absolute path, which includes a drive on Windows. */
const SRV = resolve("/srv");
const SRV_URL = pathToFileURL(SRV);

test.each([
  ["a/b.json", join(process.cwd(), "a/b.json")],
  ["./a b#c%20?d", join(process.cwd(), "a b#c%20?d")],
  ["/srv/x", join(SRV, "x")],
  ["~", homedir()],
  ["~/keys/a.pem", join(homedir(), "keys/a.pem")],
  [join("~", "a.pem"), join(homedir(), "a.pem")],
  ["~other/a", join(process.cwd(), "~other/a")],
  ["a/~/b", join(process.cwd(), "a/~/b")],
  [`${SRV_URL}/a%20b`, join(SRV, "a b")],
  [`FILE://${SRV_URL.pathname}/100%/a b#1?`, join(SRV, "100%/a b#1?")],
])("resolves %s as a local path", (text, path) => {
  expect(userPath(text)).toBe(path);
});

test("round-trips paths through file URLs", () => {
  const path = join(SRV, "a b/#1/50%25?/ü");
  expect(userPath(pathToFileURL(path).href)).toBe(path);
});

test("leaves server URLs unchanged", () => {
  for (const url of ["https://archive.example/a?b#c", "s3://bucket/a%20b", "mc://node.example/"]) {
    expect(userPath(url)).toBe(url);
  }
  if (process.platform === "win32") expect(userPath("file://elsewhere/a/b")).toBe("\\\\elsewhere\\a\\b");
  else expect(() => userPath("file://elsewhere/a")).toThrow(/host/);
});
