import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Writable } from "node:stream";
import { expect, test } from "vitest";
import { runWords } from "../../../apps/cli/src/program.ts";
import { EXCUSED_FLAGS } from "./excused.ts";
import { PREVIOUS_RELEASE } from "./released.ts";

test("the help lists every command and option of the previous release, unless an upgrade step excuses it", async () => {
  const lines = readFileSync(join(PREVIOUS_RELEASE, "flags.txt"), "utf8")
    .split("\n")
    .filter((line) => line !== "");
  /** The options by command. Global options are under "". */
  const released = new Map<string, string[]>([["", []]]);
  for (const line of lines) {
    const [command = "", option] = line.split(": ");
    released.set(command, [...(released.get(command) ?? []), ...(option === undefined ? [] : [option])]);
  }

  const lost: string[] = [];
  for (const [command, options] of released) {
    const help = await helpOf(command);
    // An unknown command prints its parent's help.
    if (!help.includes(`Usage: mobilecoin ${command}`.trimEnd())) lost.push(command);
    lost.push(
      ...options.filter((option) => !isOffered(help, option)).map((option) => `${command}: ${option}`),
    );
  }
  expect(lost.toSorted(), "see docs/releases.md#compatibility-policy").toEqual(
    Object.keys(EXCUSED_FLAGS).toSorted(),
  );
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
