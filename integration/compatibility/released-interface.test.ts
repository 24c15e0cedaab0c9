import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Writable } from "node:stream";
import { expect, test } from "vitest";
import { runWords } from "../../apps/cli/src/program.ts";
import { describeReleases } from "./released.ts";

/** The type of a value, or the members of a class. */
type Released = string | { readonly class: readonly string[]; readonly static: readonly string[] };

describeReleases("package exports", (directory) => {
  const entries: Record<string, Record<string, Released> | null> = JSON.parse(
    readFileSync(join(directory, "exports.json"), "utf8"),
  );
  test.each(Object.keys(entries))("%s", async (entry) => {
    const released = entries[entry];
    // Skip wildcard entries. The compiler checks them through the code that imports them.
    if (released === null || released === undefined) return;
    const found: Record<string, unknown> = await import(entry);
    expect(Object.entries(released).flatMap(([name, kind]) => missing(found[name], name, kind))).toEqual([]);
  });
});

/** Returns the parts of an export that no longer exist. */
function missing(value: unknown, name: string, released: Released): string[] {
  if (typeof released === "string") {
    return typeof value === released ? [] : [`${name}, of type ${released}, now ${typeof value}`];
  }
  if (typeof value !== "function") return [`class ${name}`];
  const prototype: object = value.prototype;
  return [
    ...released.class
      .filter((member) => !(member in prototype))
      .map((member) => `${name}.prototype.${member}`),
    ...released.static.filter((member) => !(member in value)).map((member) => `${name}.${member}`),
  ];
}

describeReleases("commands and options", (directory) => {
  const lines = readFileSync(join(directory, "flags.txt"), "utf8")
    .split("\n")
    .filter((line) => line !== "");
  /** The options by command. Global options are under "". */
  const released = new Map<string, string[]>([["", []]]);
  for (const line of lines) {
    const [command = "", option] = line.split(": ");
    released.set(command, [...(released.get(command) ?? []), ...(option === undefined ? [] : [option])]);
  }

  test("are all in the help texts", async () => {
    const lost: string[] = [];
    for (const [command, options] of released) {
      const help = await helpOf(command);
      // An unknown command prints its parent's help.
      if (!help.includes(`Usage: mobilecoin ${command}`.trimEnd())) lost.push(command);
      lost.push(
        ...options.filter((option) => !isOffered(help, option)).map((option) => `${command}: ${option}`),
      );
    }
    expect(lost).toEqual([]);
  });
});

function isOffered(help: string, option: string): boolean {
  return new RegExp(`^  (?:-\\w, )?${option}(?![\\w-])`, "m").test(help);
}

async function helpOf(command: string): Promise<string> {
  let text = "";
  const sink = new Writable({
    write(chunk, _, done) {
      text += chunk;
      done();
    },
  });
  const words = command === "" ? [] : command.split(" ");
  await runWords([...words, "--help"], { terminal: { out: sink, err: sink } });
  return text;
}
