import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import { otherCommit } from "../../scripts/other-commit.ts";
import { RUN_PAYMENTS, type RunFigures } from "./network-run.ts";
import { median } from "./payments.ts";
import { prepareLedger } from "./prepare-ledger.ts";

/** Medians over the runs; see `RunFigures`. */
interface UsualFigures {
  /** Until a lone payment is in a ledger. */
  readonly loneMs: number;
  readonly perSecond: number | undefined;
  readonly memory: number | undefined;
  readonly runs: readonly RunFigures[];
}

export interface ComparedNetworks {
  readonly nodes: number;
  readonly ours: UsualFigures;
  readonly theirs: UsualFigures;
  /** Ours by theirs. */
  readonly ratios: {
    readonly lone: number;
    readonly perSecond: number | undefined;
    readonly memory: number | undefined;
  };
}

export interface CompareOptions {
  /** Nodes of each network. */
  readonly sizes: readonly number[];
  /** How often each is measured: a machine that is shared with others is now faster, now slower. */
  readonly runs: number;
  /** The commit to compare with. */
  readonly revision: string;
  /** Only lone payments, which takes a minute less. */
  readonly loneOnly: boolean;
  readonly log: (line: string) => void;
}

/** Measures networks of another commit and of this, in turns, by the same payments. */
export async function compareNetworks(options: CompareOptions): Promise<ComparedNetworks[]> {
  const { sizes, runs, revision, loneOnly, log } = options;
  const other = otherCommit(revision);
  const ledger = await prepareLedger(RUN_PAYMENTS, log);
  const measure = async (node: string, program: string, nodes: number): Promise<RunFigures> => {
    const args = [program, `${nodes}`, ledger.folder, ...(loneOnly ? ["lone"] : [])];
    const child = spawn(node, args, { stdio: ["ignore", "pipe", "inherit"] });
    const [output, [status]] = await Promise.all([text(child.stdout), once(child, "exit")]);
    if (status !== 0) throw new Error("a network could not be measured; the reason is above");
    return JSON.parse(output);
  };
  const ourProgram = fileURLToPath(new URL("./network-run.ts", import.meta.url));
  const theirProgram = `${other.lend("trials/network")}/network-run.ts`;
  const measured = sizes.map((nodes) => ({ nodes, ours: [] as RunFigures[], theirs: [] as RunFigures[] }));
  for (let run = 1; run <= runs; run++) {
    for (const { nodes, ours, theirs } of measured) {
      log(`run ${run} of ${runs}, ${nodes} nodes: ${other.name}, then this commit`);
      theirs.push(await measure(other.node, theirProgram, nodes));
      ours.push(await measure(process.execPath, ourProgram, nodes));
    }
  }
  return measured.map(({ nodes, ours, theirs }) => compared(nodes, usualOf(ours), usualOf(theirs)));
}

function usualOf(runs: readonly RunFigures[]): UsualFigures {
  const medianOf = (figure: (run: RunFigures) => number | undefined): number | undefined => {
    const known = runs.flatMap((run) => figure(run) ?? []);
    return known.length === 0 ? undefined : median(known);
  };
  return {
    loneMs: median(runs.map(({ lone }) => lone.confirmedMs)),
    perSecond: medianOf(({ load }) => load?.perSecond),
    memory: medianOf(({ memory }) => memory),
    runs,
  };
}

function compared(nodes: number, ours: UsualFigures, theirs: UsualFigures): ComparedNetworks {
  const ratios = {
    lone: ours.loneMs / theirs.loneMs,
    perSecond: ratio(ours.perSecond, theirs.perSecond),
    memory: ratio(ours.memory, theirs.memory),
  };
  return { nodes, ours, theirs, ratios };
}

function ratio(ours: number | undefined, theirs: number | undefined): number | undefined {
  return ours === undefined || theirs === undefined ? undefined : ours / theirs;
}
