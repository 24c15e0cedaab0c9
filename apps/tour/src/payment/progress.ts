/** A payment's progress contains only observed facts. The page derives everything that it shows from them. */
import { SdkError } from "@mobilecoin-ts/client/worker";
import type { Report } from "../phones/observation.ts";
import type { PublicOutput } from "./devnet.ts";

/** The amount of each payment in picoMOB: 12.5 MOB. */
export const AMOUNT = 12_500_000_000_000n;

export const STEPS = ["report", "ledger", "validators", "block", "ingest", "view"] as const;
export type Step = (typeof STEPS)[number];

/** The latest failure of a call that is being retried. */
export interface Problem {
  readonly step: Step;
  readonly message: string;
}

/** The values with which the page follows a submitted payment, also after a reload. */
export interface Submitted {
  /** The public key of Bob's output, in hex. */
  readonly publicKey: string;
  readonly receipt: string;
}

export interface Progress {
  /**
   * When the page observed each step's completion, in milliseconds since the payment started. The time is null if the
   * page was left before then.
   */
  readonly times: Readonly<Partial<Record<Step, number | null | undefined>>>;
  /** The measurement of the enclave that a phone attested for each step. */
  readonly enclaves?: Readonly<Partial<Record<Step, string | undefined>>>;
  /** The step that the faucet's payment to Alice is waiting for. Her own payment starts afterwards. */
  readonly funding?: Step | undefined;
  readonly faucetError?: string | undefined;
  readonly problem?: Problem | undefined;
  readonly report?: Report & { readonly isCached: boolean };
  readonly ringBytes?: number;
  readonly proposalBytes?: number;
  readonly queryBytes?: number;
  readonly transaction?: { readonly fee?: bigint | undefined; readonly keyImages: readonly string[] };
  readonly submitted?: Submitted;
  readonly output?: PublicOutput;
  /** The amount that Bob's wallet has verified against the receipt. */
  readonly received?: bigint;
  /** Whether Alice's wallet has confirmed the payment. */
  readonly isPaid?: boolean;
  /** The reason why the page has stopped following the payment. */
  readonly failure?: string;
}

export type StepState =
  | { readonly kind: "idle" }
  | { readonly kind: "waiting"; readonly reason: string | undefined }
  | { readonly kind: "done"; readonly time: number | undefined };

/** Returns the state of a step. Before the first payment, `progress` is undefined. */
export function findStepState(progress: Progress | undefined, step: Step): StepState {
  if (progress === undefined) return { kind: "idle" };
  const { times, problem, funding, failure } = progress;
  const isActive = failure === undefined;
  if (isActive && problem?.step === step) return { kind: "waiting", reason: problem.message };

  const own = times[step];
  if (own === null) return { kind: "done", time: undefined };
  if (own !== undefined) {
    // The page polls for some steps, so it can notice a later one first. This step had finished by then.
    const later = STEPS.slice(STEPS.indexOf(step)).map((name) => times[name] ?? own);
    return { kind: "done", time: Math.min(...later) };
  }
  const isNext = STEPS.find((name) => times[name] === undefined) === step;
  const isWaiting = isActive && isNext && problem === undefined && funding === undefined;
  return isWaiting ? { kind: "waiting", reason: undefined } : { kind: "idle" };
}

const SERVICE_STEPS = new Map<unknown, Step>([
  ["consensus", "validators"],
  ["fogLedger", "ledger"],
  ["fogView", "view"],
  ["FogKeyUnavailable", "report"],
  ["FogUnavailable", "ledger"],
  ["NodeUnavailable", "validators"],
]);

/** Returns the step whose service caused a wallet's error, or undefined if waiting for a service cannot help. */
export function findProblem(error: unknown): Problem | undefined {
  if (!(error instanceof SdkError)) return undefined;
  const step = SERVICE_STEPS.get(error.data.service) ?? SERVICE_STEPS.get(error.code);
  return step && { step, message: error.message };
}
