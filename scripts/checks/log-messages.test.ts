import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { FOG_LOG_MESSAGES } from "../../deploy/monitoring/fog-log-messages.ts";
import { LOG_MESSAGES } from "../../deploy/monitoring/log-messages.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));

/** The source files of the servers' log messages. */
const SOURCES = ["packages/{fog,node,wallet}/*/src/**/*.ts", "{apps/cli,packages/operations}/src/**/*.ts"];

/** The messages that the runbooks list with a remedy. */
const LISTED = [...LOG_MESSAGES, ...FOG_LOG_MESSAGES].flatMap(({ entries }) =>
  entries.flatMap(({ messages }) => messages),
);

/** The manual lists only the start of longer messages. */
const SHOWN_LENGTH = 50;

/** Matches a message that ends with an instruction, which the manual need not repeat. */
const STATES_FIX = /; (?:add|check|compare|find|free|raise|renew|replace|restart|run) /;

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

const sources = globSync(SOURCES, { cwd: root })
  .map((path) => path.replaceAll("\\", "/"))
  .filter((path) => !/\.test\.ts$|\/testing\//.test(path))
  .map((path) => readFileSync(join(root, path), "utf8"));

test("deploy/monitoring lists a remedy for every server log message that does not state its fix", () => {
  const messages = sources.flatMap(messagesIn);
  expect(messages.length).toBeGreaterThan(80);
  const isListed = (message: string) =>
    LISTED.some((listed) => listed.includes(message.slice(0, SHOWN_LENGTH)));
  expect(messages.filter((message) => !STATES_FIX.test(message) && !isListed(message))).toEqual([]);
});

test("every listed message appears in a server's source code", () => {
  const parts = LISTED.flatMap((message) => message.split("…")).map((part) => part.trim());
  expect(parts.filter((part) => !sources.some((source) => source.includes(part)))).toEqual([]);
});
