import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { Command } from "commander";
import { expect, test } from "vitest";
import { readUserPaths, userPath } from "./user-path.ts";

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

test("resolves only the options and arguments that are paths", () => {
  const seen: unknown[] = [];
  const program = new Command();
  program
    .command("sign [files...]")
    .option("--key <file...>", "", ["none"])
    .option("--out <folder>")
    .option("--name <name>")
    .option("--size <file>", "", (text: string) => text.length)
    .action((files: unknown, options: unknown) => void seen.push(files, options));
  readUserPaths(program);
  const commandLine = "sign ~/a ~/b --key ~/c --key=~/d --out=~/e --name ~/f --size ~/g";
  program.parse(commandLine.split(" "), { from: "user" });
  const home = (name: string) => join(homedir(), name);
  expect(seen).toEqual([
    ["a", "b"].map(home),
    { key: ["c", "d"].map(home), out: home("e"), name: "~/f", size: 3 },
  ]);
});
