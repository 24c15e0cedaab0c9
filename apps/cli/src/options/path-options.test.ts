import { homedir } from "node:os";
import { join } from "node:path";
import { Command } from "commander";
import { expect, test } from "vitest";
import { readUserPaths } from "./path-options.ts";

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
