/** Runs generators, and reports which files they changed and which they could not update. */
import { spawnSync } from "node:child_process";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

export interface Generator {
  readonly name: string;
  /** The script that writes the files, relative to the root. It runs in a new process, so it reads current sources. */
  readonly script: string;
  /** Glob patterns that match the files that the script writes, relative to the root. */
  readonly files: readonly string[];
}

/** Runs the generators in order, and continues after a failure. Returns whether all of them succeeded. */
export function runGenerators(
  root: string,
  generators: readonly Generator[],
  write: (text: string) => void,
): boolean {
  const omissions: string[] = [];
  let changeCount = 0;
  for (const [index, { name, script, files }] of generators.entries()) {
    write(`[${index + 1}/${generators.length}] ${name} ... `);
    const start = performance.now();
    const before = readFiles(root, files);
    const failure = runScript(root, script);
    const changes = listChanges(before, readFiles(root, files));
    const outcome = changes.length > 0 ? "updated" : "unchanged";
    write(
      `${failure === undefined ? outcome : "FAILED"} (${Math.round((performance.now() - start) / 1000)} s)\n`,
    );
    for (const line of [...changes, ...(failure?.split("\n") ?? [])]) write(`      ${line}\n`);
    if (failure !== undefined)
      omissions.push(`${files.join(", ")}, because ${name} failed. See its error above.`);
    changeCount += changes.length;
  }
  write(`Changed ${changeCount} ${changeCount === 1 ? "file" : "files"}.\n`);
  for (const omission of omissions) write(`Not updated: ${omission}\n`);
  return omissions.length === 0;
}

/** Returns the script's output if it fails, and otherwise undefined. */
function runScript(root: string, script: string): string | undefined {
  const { status, signal, error, stdout, stderr } = spawnSync(process.execPath, [join(root, script)], {
    cwd: root,
    encoding: "utf8",
  });
  if (error !== undefined) return error.message;
  if (status === 0) return undefined;
  return `${stdout}${stderr}`.trim() || `${script} exited with ${status ?? signal}`;
}

function readFiles(root: string, patterns: readonly string[]): ReadonlyMap<string, string> {
  return new Map(
    globSync(patterns, { cwd: root }).map((path) => [
      path.replaceAll("\\", "/"),
      readFileSync(join(root, path), "utf8"),
    ]),
  );
}

function listChanges(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): string[] {
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => before.get(path) !== after.get(path))
    .sort()
    .map((path) => (after.has(path) ? path : `${path} (deleted)`));
}
