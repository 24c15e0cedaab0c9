import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import type { RunFigures } from "./network-run.ts";
import type { PreparedLedger } from "./prepared-ledger.ts";

/** The paths of the Node.js executable and the `network-run.ts` script for one commit. */
export interface RunProgram {
  readonly node: string;
  readonly file: string;
}

export const OUR_RUN: RunProgram = {
  node: process.execPath,
  file: fileURLToPath(new URL("./network-run.ts", import.meta.url)),
};

export interface RunOptions {
  readonly nodes: number;
  readonly ledger: PreparedLedger;
  readonly loneOnly: boolean;
}

/** Measures a network from a separate process, so that each run starts with a fresh client as well as fresh nodes. */
export async function runApart(
  { node, file }: RunProgram,
  { nodes, ledger, loneOnly }: RunOptions,
): Promise<RunFigures> {
  const args = [file, `${nodes}`, ledger.folder, ...(loneOnly ? ["lone"] : [])];
  const child = spawn(node, args, { stdio: ["ignore", "pipe", "inherit"] });
  const [output, [status]] = await Promise.all([text(child.stdout), once(child, "exit")]);
  if (status !== 0) throw new Error("the network measurement failed; see the output above");
  return JSON.parse(output);
}
