import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";

const QUOTED = /'([^']*)'[ \t]*|"((?:[^"\\]|\\.)*)"[ \t]*/gs;
/** Matches an assignment, whose value has any number of quoted parts and then an unquoted one, or any other line. */
const ENTRY = new RegExp(
  String.raw`(?<name>[^\s#;=][^\n=]*)=[ \t]*(?<quoted>(?:${QUOTED.source})*)(?<plain>(?:[^\n\\]|\\.)*)|\S[^\n]*`,
  "gs",
);

/**
 * Returns the variables of a systemd `EnvironmentFile`. Node's `parseEnv` would read other values than the server gets,
 * because systemd has escapes and continuation lines, and no comments after a value.
 *
 * @throws UserError, which never quotes the file; DocumentError
 */
export function readEnvironmentFile(path: string): Map<string, string> {
  const text = readTextFile(path).replace(/\r\n?/g, "\n");
  const variables = new Map<string, string>();
  for (const { groups = {}, index } of text.matchAll(ENTRY)) {
    const { name, quoted = "", plain = "" } = groups;
    if (name === undefined) continue;
    if (/^["']/.test(plain)) {
      const line = text.slice(0, index).split("\n").length;
      throw new UserError(`${path}, line ${line}: the value has no closing quote`, { exitCode: 2 });
    }

    const start = quoted.replace(
      QUOTED,
      (_, single: string | undefined, double: string) => single ?? double.replace(/\\\n|\\(["\\`$])/g, "$1"),
    );
    variables.set(name.trimEnd(), start + plain.replace(/\\\n|\\(.)|[ \t]+$/g, "$1"));
  }
  return variables;
}
