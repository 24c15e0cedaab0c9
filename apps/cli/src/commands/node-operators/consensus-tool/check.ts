import { UserError } from "@mobilecoin-ts/operations";
import { pause, systemClock } from "@mobilecoin-ts/runtime";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { interruptible } from "../../../core/interruptible.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";
import { type Assessment, assessValidator, type Condition, type Verdict } from "./assess-validator.ts";
import { NOTHING_CHANGED } from "./consensus-tool.ts";
import { type SampleSources, sampleValidator } from "./sample-validator.ts";

/** The time between samples, which is also the time by which a validator may lag, in milliseconds. */
const INTERVAL_MS = 1_000;

export interface CheckOptions {
  readonly for?: Condition;
  /** The time limit, in seconds. */
  readonly wait?: number;
  readonly peerAdmin?: readonly string[];
  readonly json?: boolean;
}

/** Runs `consensus-tool check`. @throws UserError with status 3 if a condition does not hold, or 4 if that is unknown */
export async function checkValidator(uri: string, options: CheckOptions, terminal: Terminal): Promise<void> {
  const admin = new ServiceUri("admin", uri);
  const peerAdmins = (options.peerAdmin ?? []).map((peer) => new ServiceUri("admin", peer));
  const conditions: readonly Condition[] =
    options.for === undefined ? ["voting", "safe-to-stop"] : [options.for];
  const listUnmet = ({ verdicts }: Assessment) =>
    conditions.filter((name) => verdicts[name].answer !== "yes");
  const deadline = performance.now() + 1000 * (options.wait ?? 0);

  const result = await interruptible(NOTHING_CHANGED, async (signal) => {
    let shown: string | undefined;
    for (;;) {
      const assessment = await assess({ admin, peerAdmins, signal });
      signal.throwIfAborted();
      const [unmet] = listUnmet(assessment);
      if (unmet === undefined || performance.now() >= deadline) return assessment;
      const { reason } = assessment.verdicts[unmet];
      if (reason !== shown) terminal.err.write(`waiting: ${reason}\n`);
      shown = reason;
      await pause(systemClock, INTERVAL_MS, signal);
    }
  });

  printLine(terminal, options.json ? formatJson(result) : formatText(result, conditions));
  const unmet = listUnmet(result);
  if (unmet.length === 0) return;
  throw new UserError(`the check did not confirm: ${unmet.join(", ")}`, {
    advice: "run mobilecoin doctor with the admin URIs of the affected nodes",
    exitCode: unmet.some((name) => result.verdicts[name].answer === "no") ? 3 : 4,
  });
}

async function assess(sources: SampleSources): Promise<Assessment> {
  try {
    const first = await sampleValidator(sources);
    await pause(systemClock, INTERVAL_MS, sources.signal);
    return assessValidator(first, await sampleValidator(sources, first.node.blockCount - 1n));
  } catch (error) {
    if (!(error instanceof UserError)) throw error;
    const unknown: Verdict = { answer: "unknown", reason: error.message };
    return { verdicts: { voting: unknown, "safe-to-stop": unknown, halted: unknown }, peers: [] };
  }
}

function formatText({ verdicts, peers }: Assessment, conditions: readonly Condition[]): string {
  return [
    ...conditions.map((name) => `${name}: ${verdicts[name].answer} (${verdicts[name].reason})`),
    ...peers.map(
      ({ node, state, response, failure }) =>
        `peer ${node.responderId}: ${state} (${response ? `block ${response.blockCount - 1n}` : failure})`,
    ),
  ].join("\n");
}

function formatJson({ verdicts, peers }: Assessment): string {
  return JSON.stringify({
    voting: verdicts.voting,
    safeToStop: verdicts["safe-to-stop"],
    halted: verdicts.halted,
    peers: peers.map(({ node, state, response, failure }) => ({
      responderId: node.responderId,
      state,
      blockIndex: response && `${response.blockCount - 1n}`,
      failure,
    })),
  });
}
