/**
 * An exhaustive check of the payment state machine: it visits every state that a small scenario can reach.
 *
 * The product's own code makes the decisions:
 *
 * - `reduce`, `transition`, `findOutcome`, the call results in `submit/result.ts`, and `runSpendingCall`.
 * - `Settler`, `examineAttempt`, `KeyEvidence` and `SeriesLocks`, which read real outputs, keys and memos.
 * - `lockLayoutOf`, `isWanted` and the preconditions of `cancel`.
 *
 * The model replaces the code that sequences them, because a running promise cannot be forked or compared: `Pipeline`,
 * `Tracker` and `cancelPayment` (calls.ts), `Submission` (submission.ts), `Drafter` (drafter.ts) and `Journal` (step.ts).
 * If the order of their reads and writes changes, change these files too. The nodes, the ledger and syncing are also modelled.
 */
import type { PaymentRecord } from "../../../packages/wallet/sdk/src/payments/journal/state.ts";
import { hasEnded } from "../../../packages/wallet/sdk/src/payments/submit/submission-state.ts";
import { listActions } from "./actions.ts";
import { ValueTable } from "./canonical.ts";
import { createEvidence } from "./evidence.ts";
import { findViolation, type Violation } from "./oracle.ts";
import type { Scenario } from "./scenarios.ts";
import { search } from "./search.ts";
import { Step } from "./step.ts";
import { EMPTY_STORE, type Process, type Store, type Submission, startProcess, type World } from "./world.ts";

export interface ScenarioResult {
  readonly states: number;
  readonly transitions: number;
  /** The first violation. Its message includes a shortest counterexample. */
  readonly violations: readonly Violation[];
  /** The entries of `Scenario.reaches` that no step logged. */
  readonly unreached: readonly string[];
}

/** Explores a scenario until it has visited every state or found a violation. */
export async function checkScenario(scenario: Scenario): Promise<ScenarioResult> {
  const values = new ValueTable();
  const evidence = createEvidence(values);
  const { states, transitions, lines, counterexample } = await search<World, Violation>({
    initial: values.share(createWorld(scenario)),
    // A process has no identity apart from its state, so the order of the processes is irrelevant.
    identify: ({ processes, ...shared }) =>
      `${values.identify(shared)} ${processes.map((process) => values.identify(process)).sort()}`,
    async advance(world, choose) {
      const step = new Step(world, scenario, evidence, choose);
      const actions = listActions(step);
      if (actions.length > 0) await choose(actions)();
      return { state: shareParts(values, normalize(step.world)), log: step.log };
    },
    findViolation,
  });
  if (counterexample === undefined) {
    const unreached = scenario.reaches.filter((text) => ![...lines].some((line) => line.includes(text)));
    return { states, transitions, violations: [], unreached };
  }
  const { violation, steps } = counterexample;
  const trace = steps.map(
    (log, i) => `${String(i + 1).padStart(4)}. ${log.join("\n      ") || "a process continues"}`,
  );
  const message = [`${violation.message}, in the scenario ${scenario.name}:`, ...trace].join("\n");
  return { states, transitions, violations: [{ ...violation, message }], unreached: [] };
}

function createWorld({ devices, features }: Scenario): World {
  return {
    blocks: [],
    transactions: [],
    stores: devices.map(() => EMPTY_STORE),
    backup: features.includes("lostStore") || features.includes("backup") ? EMPTY_STORE : undefined,
    processes: devices.flatMap((scripts, device) =>
      scripts.map((script) => startProcess({ device, script })),
    ),
    reported: { paid: [], cancelled: [] },
  };
}

function shareParts(values: ValueTable, { processes, ...shared }: World): World {
  return { ...values.share(shared), processes: processes.map((process) => values.share(process)) };
}

/** The number of collisions from which the reducer's decisions no longer change. */
const MAX_COLLISIONS = 3;

/**
 * Resets the counters that could grow without limit. They are reset in the state itself, and not omitted from its id,
 * so no decision can depend on a difference between two merged states.
 *
 * - `revision` is only compared. It becomes 1 in the store and in a current copy, and 0 in an outdated copy.
 * - `proposals.count` and `dueAt` only delay a proposal, and the model tries each step both before and after the delay.
 * - `proposals.collisions` stops at `MAX_COLLISIONS`.
 */
function normalize(world: World): World {
  const processes = world.processes.map((process) =>
    normalizeProcess(process, world.stores[process.device]!),
  );
  return { ...world, processes, stores: world.stores.map(normalizeStore) };
}

function normalizeStore(store: Store): Store {
  const entries = Object.entries(store.records);
  if (entries.every(([, { revision }]) => revision === 1)) return store;
  return {
    ...store,
    records: Object.fromEntries(entries.map(([id, record]) => [id, withRevision(record, 1)])),
  };
}

function normalizeProcess(process: Process, { records }: Store): Process {
  let { submissions } = process;
  for (const [id, submission] of Object.entries(submissions)) {
    if (submission === undefined) continue;
    const isAwaited = process.call?.next === "submission" && process.call.intent.id === id;
    const isFinished = hasEnded(submission.state) && submission.effect === undefined && !isAwaited;
    const next = isFinished ? undefined : normalizeSubmission(submission, records[id]);
    if (next !== submission) submissions = { ...submissions, [id]: next };
  }
  return submissions === process.submissions ? process : { ...process, submissions };
}

function normalizeSubmission(submission: Submission, stored: PaymentRecord | undefined): Submission {
  const { state } = submission;
  const record =
    state.record && withRevision(state.record, state.record.revision === stored?.revision ? 1 : 0);
  const { of, count, dueAt, collisions } = state.proposals;
  if (record === state.record && count === 0 && dueAt === 0 && collisions <= MAX_COLLISIONS)
    return submission;
  const proposals = { of, count: 0, dueAt: 0, collisions: Math.min(collisions, MAX_COLLISIONS) };
  return { ...submission, state: { ...state, record, proposals } };
}

function withRevision(record: PaymentRecord, revision: number): PaymentRecord {
  return record.revision === revision ? record : { ...record, revision };
}
