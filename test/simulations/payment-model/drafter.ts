/** The model of `Drafter`. A draft takes two steps: it checks the key and selects a lock, and later stores a transaction. */

import {
  liveAttempts,
  type PaymentRecord,
  requireSameTerms,
} from "../../../packages/wallet/sdk/src/payments/journal/state.ts";
import {
  keyCancelled,
  keyContested,
  keyReused,
} from "../../../packages/wallet/sdk/src/payments/model/errors.ts";
import {
  type Draft,
  type DraftRequest,
  isWanted,
} from "../../../packages/wallet/sdk/src/payments/plan/drafter.ts";
import type { Intent } from "../../../packages/wallet/sdk/src/payments/plan/intent.ts";
import { findSpend, listFound } from "./ledger.ts";
import { findRequest, REQUESTS } from "./requests.ts";
import { type Step, UNAVAILABLE } from "./step.ts";
import { createKeyImage, NETWORK } from "./transactions.ts";
import type { Build } from "./world.ts";

/** Returns the transaction to build, or the result of the draft if it builds nothing. Throws like `Drafter.draft`. */
export async function planDraft(step: Step, intent: Intent, request: DraftRequest): Promise<Build | Draft> {
  step.note(`checks the key of the ${findRequest(intent)}`);
  if (step.happens("failedReads")) throw UNAVAILABLE;
  await step.settleAll(() => true);
  const known = step.findOrNew(intent);
  requireSameTerms(known, intent.terms);
  if (known.state.kind === "paid") return { record: known };
  const { record, verdict } = await step.settle(
    { ...known, terms: intent.terms, generation: known.generation ?? 0 },
    { canRebuild: true, isThorough: true },
  );
  if (verdict.key === "cancelled" && intent.cancels === undefined)
    step.report(findRequest(intent), "cancelled");
  if (verdict.key !== undefined)
    throw { reused: keyReused, cancelled: keyCancelled, contested: keyContested }[verdict.key]();
  const { hasCollided } = record;
  const series = record.state.kind === "paid" ? undefined : await findSeriesLock(step, intent, hasCollided);
  if (!isWanted(record, request)) return { record };
  const mayWait =
    request.type === "started" || (request.type === "rebuilt" && liveAttempts(record).length === 0);
  if (mayWait && step.happens("waiting")) {
    step.note("needs another payment's change");
    return { blocker: "another payment" };
  }
  requireBudget(step);
  const { skipped = [], isLegacyLockFree = false } = verdict;
  const choice = { skipped, isLegacyLockFree, hasCollided, series };
  return { intent, request, choice, input: selectInput(step), predecessors: listPredecessors(step) };
}

/** Builds and stores a planned transaction. Throws like `Drafter.draft`. */
export function storeDraft(step: Step, { intent, request, choice, input, predecessors }: Build): Draft {
  requireBudget(step);
  if (step.happens("failedBuilds")) throw UNAVAILABLE;
  const { transactions } = step.world;
  const number = transactions.length;
  const name = findRequest(intent);
  const generation = choice.skipped.length;
  const spec = { request: name, number, choice, input: step.has("sharedInputs") ? input : number };
  const { attempt, tx, targets } = step.evidence.build(spec);
  step.note(`builds transaction ${number} for the ${name}, with lock ${generation}`);
  distrustIfInherited(step, step.findOrNew(intent));
  const record = step.apply(intent, { ...request, terms: intent.terms, attempt, generation });
  if (record.attempts.at(-1)?.id === attempt.id) {
    const { device, built } = step.process;
    const transaction = { request: name, device, tx, targets, generation, predecessors, isReleased: false };
    step.update({ transactions: [...transactions, transaction] });
    step.updateProcess({ built: { ...built, [intent.id]: attempt.id } });
    step.auditStored(number);
    if (request.type !== "prepared") step.auditRequest(record, true);
  }
  return { record, network: NETWORK };
}

export function distrustIfInherited(step: Step, { id, state: { kind }, attempts }: PaymentRecord): void {
  if (kind === "prepared" && step.process.built[id] !== attempts.at(-1)?.id)
    step.apply(id, { type: "exported" });
}

/** Fails a build if the scenario's transactions are used up. This is the bound that keeps the search finite. */
function requireBudget({ world, scenario }: Step): void {
  if (world.transactions.length >= scenario.transactions) throw UNAVAILABLE;
}

async function findSeriesLock(step: Step, { series: name }: Intent, hasCollided: boolean) {
  if (name === undefined) return undefined;
  const { synced, process } = step;
  const found = await step.evidence.findSeriesLock({
    synced,
    name,
    hasCollided,
    positions: process.positions,
  });
  step.updateProcess({ positions: found.positions });
  step.note(`takes position ${found.positions.get(name)} of the series`);
  return found.lock;
}

/** Returns the first coin that looks unspent. Without `sharedInputs`, each transaction spends a coin of its own instead. */
function selectInput(step: Step): number {
  let input = 0;
  while (step.has("sharedInputs") && findSpend(step.synced.blocks, createKeyImage(input))) input++;
  return input;
}

function listPredecessors({ synced, world }: Step): readonly number[] {
  return listFound(synced)
    .flatMap(({ transaction }) => transaction ?? [])
    .filter((number) => REQUESTS[world.transactions[number]!.request].series !== undefined);
}
