import { findLeader, type IngestProcess } from "./ingest-process.ts";
import type { Site } from "./site.ts";

/** The faults that are combined with each step of a command. */
export const SERVER_FAULTS = ["kill", "freeze"] as const;

/** Long enough for a backup to take over. */
const DOWNTIME_MS = 20_000;

export interface Interruption {
  /** The line after which the command is killed. */
  readonly line: RegExp;
  /** The cluster whose leading server fails at that moment. */
  readonly cluster: readonly IngestProcess[];
  readonly fault: (typeof SERVER_FAULTS)[number];
}

/** Runs a command to its end. @throws Error if it fails */
export async function completeCommand(site: Site, words: string): Promise<void> {
  const { status, out, err } = await site.waitForExit(`mobilecoin ${words}`, site.startCommand(words));
  if (status !== 0) throw new Error(`mobilecoin ${words} exited with status ${status}:\n${out}${err}`);
}

/**
 * Kills a command at a step, and fails a server. Repeats the command while the server is down, where it may fail or
 * wait, and again after the server has returned, where it must succeed.
 */
export async function interruptCommand(
  site: Site,
  words: string,
  { line, cluster, fault }: Interruption,
): Promise<void> {
  const first = site.startCommand(words);
  let hasPrinted = false;
  const killed = first.says(line).then(() => {
    first.kill("SIGKILL");
    hasPrinted = true;
  });
  await site.waitFor(`the line ${line}`, () =>
    Promise.race([killed, site.pause(1_000)]).then(() => hasPrinted),
  );
  const server = await findLeader(cluster);
  await server.fail(fault);

  const second = site.startCommand(words);
  await Promise.race([second.ended, site.pause(DOWNTIME_MS)]);
  await second[Symbol.asyncDispose]();
  await server.recover(fault);
  await completeCommand(site, words);
}
