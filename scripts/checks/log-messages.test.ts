import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** The source files of the servers' log messages. */
const SOURCES = ["packages/{fog,node,wallet}/*/src/**/*.ts", "{apps/cli,packages/operations}/src/**/*.ts"];

const PAGES = ["docs/operators/alerts.md", "docs/operators/fog-alerts.md"];

/** The manual lists only the start of longer messages. */
const SHOWN_LENGTH = 50;

/** Matches a message that ends with an instruction, which the manual need not repeat. */
const STATES_FIX = /; (?:raise|renew|restart|run) /;

const CALL = /(?:\.(?:warn|error|fatal)|#insist)\(/g;

/** Returns the constant prefixes of the messages that a source file logs. */
function messagesIn(source: string): string[] {
  return [...source.matchAll(CALL)].flatMap(({ index, 0: { length } }) => {
    const call = source.slice(index + length, endOfCall(source, index + length));
    return (
      [...call.matchAll(/"((?:[^"\\]|\\.)*)"|`([^`$]*)[^`]*`/g)]
        .map(([, text, beginning]) => (text ?? beginning ?? "").trim())
        // Other messages go to the user who ran the command, or to the console of an app's developer.
        .filter((text) => text.includes(" ") && !/^(error|MobileCoin): /.test(text))
    );
  });
}

function endOfCall(source: string, start: number): number {
  let depth = 1;
  let end = start;
  for (; depth > 0 && end < source.length; end++) {
    if (source[end] === "(") depth++;
    if (source[end] === ")") depth--;
  }
  return end;
}

test("the manual lists every server log message that does not state its fix", () => {
  const manual = PAGES.map((page) => readFileSync(join(root, page), "utf8")).join("\n");
  const messages = globSync(SOURCES, { cwd: root })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => !/\.test\.ts$|\/testing\//.test(path))
    .flatMap((path) => messagesIn(readFileSync(join(root, path), "utf8")));
  expect(messages.length).toBeGreaterThan(80);
  const unexplained = messages.filter((message) => !STATES_FIX.test(message));
  expect(unexplained.filter((message) => !manual.includes(message.slice(0, SHOWN_LENGTH)))).toEqual([]);
});
