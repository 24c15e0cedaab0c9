import { abortable, reasonOf } from "@mobilecoin-ts/runtime";
import type { Network } from "@mobilecoin-ts/sdk";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { Findings } from "./findings.ts";
import type { Protocol } from "./observations.ts";
import { reportTimeout } from "./report-failure.ts";
import type { CheckSettings, ServerCheck, ServerResult } from "./server-check.ts";

/** The deadline for a step, which makes several calls, as a multiple of the deadline for one call. */
const TIMEOUTS_PER_STEP = 3;

/** The settings for checking a whole network. */
export interface NetworkCheck extends CheckSettings {
  readonly network: Network;
  /** Aborts on Ctrl-C. */
  readonly signal: AbortSignal;
  readonly steps: { finished: number; readonly running: Set<Step> };
}

/** A server from the description. A protocol is undefined if the server's queries failed over every transport. */
export interface CheckedServer extends ServerResult {
  readonly server: ServiceUri;
  readonly transports: readonly { readonly protocol: Protocol; readonly ok: boolean }[];
  readonly walletProtocol: Protocol | undefined;
  readonly syncProtocol: Protocol | undefined;
}

interface Step {
  /** The subject of the step's findings. */
  readonly about: string;
  /** The step's name in the progress line and under "Not checked". */
  readonly name: string;
}

/** Returns the result of `work`. If it throws, times out or is interrupted, records that and returns undefined. */
export async function runStep<T>(
  findings: Findings,
  check: NetworkCheck,
  step: Step,
  work: (check: ServerCheck & NetworkCheck) => Promise<T>,
): Promise<T | undefined> {
  const { about, name } = step;
  const limitMs = TIMEOUTS_PER_STEP * check.timeoutMs;
  const deadline = AbortSignal.timeout(limitMs);
  const signal = AbortSignal.any([check.signal, deadline]);
  // The findings of an aborted step are discarded, because they would blame the server for the cancelled calls.
  const own = new Findings();
  check.steps.running.add(step);
  try {
    signal.throwIfAborted();
    const result = await abortable(work({ ...check, findings: own, about, signal }), signal);
    findings.merge(own);
    return result;
  } catch (error) {
    if (check.signal.aborted) findings.skip(`${name}, because doctor was interrupted`);
    else if (deadline.aborted) {
      reportTimeout({ findings, about, timeoutMs: limitMs });
      findings.skip(`${name}, because it timed out`);
    } else {
      findings.problem(about, reasonOf(error), {
        code: "investigate",
        text: "fix any other problems first; if this one remains, report it with --save-report",
      });
      findings.skip(`${name}, because it failed`);
    }
    return undefined;
  } finally {
    check.steps.running.delete(step);
    check.steps.finished++;
  }
}

/** Records that a step cannot start because an earlier one has no result. */
export function skipStep(findings: Findings, { signal }: NetworkCheck, name: string, reason: string): void {
  findings.skip(`${name}, because ${signal.aborted ? "doctor was interrupted" : reason}`);
}
