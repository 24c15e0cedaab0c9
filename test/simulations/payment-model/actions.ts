/** Everything that can happen next: a step of a process, a new block, or a fault. */
import { equalBytes } from "@mobilecoin-ts/crypto";
import { keyImagesOf } from "@mobilecoin-ts/transaction";
import { isOpen } from "../../../packages/wallet/sdk/src/payments/journal/state.ts";
import { hasEnded } from "../../../packages/wallet/sdk/src/payments/submit/submission-state.ts";
import { abortCall, advanceCall, runSubmission, settleIfInherited, startCall, sync } from "./calls.ts";
import { countBlocks, isValid } from "./ledger.ts";
import { findRequest } from "./requests.ts";
import type { Step } from "./step.ts";
import { openSubmission } from "./submission.ts";
import { createSquatter } from "./transactions.ts";
import { type Block, startProcess } from "./world.ts";

type Action = () => unknown;

/** Returns the actions that are possible in the step's state. Exactly one of them must be run. */
export function listActions(step: Step): readonly Action[] {
  const actions = [...listLedgerActions(step), ...listStoreActions(step)];
  for (const actor of step.world.processes.keys()) {
    step.actor = actor;
    for (const action of listProcessActions(step)) {
      actions.push(() => {
        step.actor = actor;
        return action();
      });
    }
  }
  return actions;
}

function listProcessActions(step: Step): readonly Action[] {
  const { call, script, submissions, built, positions } = step.process;
  const actions: Action[] = [];
  const running = Object.entries(submissions).flatMap(([id, submission]) =>
    submission ? [{ id, ...submission }] : [],
  );

  // A process has one submission for each payment, so a call first lets an ended one finish its effect.
  if (call?.next !== "submission" && !running.some(({ state }) => hasEnded(state))) {
    if (call !== undefined) actions.push(() => advanceCall(step));
    else if (script.length > 0) actions.push(() => startCall(step));
  }
  for (const { id, state, effect } of running) {
    actions.push(() => runSubmission(step, id));
    const isWatching = state.record !== undefined || state.ticket !== undefined;
    if (isWatching && !hasEnded(state) && state.record?.revision !== step.store.records[id]?.revision) {
      actions.push(() => {
        step.note("reads the journal");
        step.find(id);
      });
    }
    if (step.has("aborts") && call?.next === "submission" && call.intent.id === id && effect === undefined)
      actions.push(() => abortCall(step, id));
  }
  const hasMemory = call ?? running[0] ?? positions ?? Object.values(built).find((id) => id !== undefined);
  if (step.has("crashes") && hasMemory !== undefined) {
    actions.push(() => {
      step.note("crashes and restarts");
      step.update({ processes: step.world.processes.with(step.actor, startProcess(step.process)) });
    });
  }
  return [...actions, ...listBackgroundActions(step)];
}

function listBackgroundActions(step: Step): readonly Action[] {
  const open = Object.values(step.store.records).filter(isOpen);
  const actions: Action[] = open.length > 0 && step.world.blocks.length > 0 ? [() => sync(step)] : [];
  for (const record of open) {
    const { id, state } = record;
    if (state.kind === "pending" && step.has("resumption") && step.process.submissions[id] === undefined) {
      actions.push(() => {
        step.note(`resumes the ${findRequest(record)}`);
        openSubmission(step, id, { isResumed: true });
        return runSubmission(step, id);
      });
    }
    // A wrong clock can end a lease at any time.
    if (state.kind === "waiting" && step.findRunning(id)?.state.intent === undefined) {
      actions.push(async () => {
        step.note("finds that the lease has expired");
        await settleIfInherited(step, record);
        step.apply(id, { type: "interrupted", ticket: state.ticket, leaseEnd: state.leaseEnd });
      });
    }
  }
  return actions;
}

function listLedgerActions(step: Step): readonly Action[] {
  const { blocks, transactions } = step.world;
  const actions: Action[] = [];
  const offer = (line: string, block: Pick<Block, "author"> & Partial<Block>) =>
    actions.push(() => {
      step.log.push(line);
      step.update({
        blocks: [...blocks, { index: countBlocks(blocks), outputs: [], keyImages: [], ...block }],
      });
    });
  const conflicts = blocks.filter(({ author }) => author !== "wallet" && author !== "stranger").length;
  const mayConflict = conflicts < (step.scenario.conflicts ?? 1);

  for (const [number, { tx, device, request, generation, targets, isReleased }] of transactions.entries()) {
    if (!isValid(blocks, tx)) continue;
    const { outputs } = tx.prefix;
    const keyImages = keyImagesOf(tx.signature);
    if (mayConflict && step.has("spentInputs"))
      offer(`another payment spends the input of transaction ${number}`, {
        author: "otherPayment",
        keyImages,
      });
    if (!isReleased) continue;
    const block = { author: "wallet", transaction: number, device, outputs, keyImages } as const;
    offer(`transaction ${number} lands: the ${request}, with lock ${generation}`, block);
    for (const [target, publicKey] of mayConflict ? Object.entries(targets) : []) {
      if (step.has("observer")) {
        const line = `an observer takes the key of the ${target} of transaction ${number}`;
        offer(line, { author: "observer", outputs: [createSquatter(publicKey)] });
      }
      if (step.has("viewKeyHolder") && target === "lock") {
        const copies = outputs.filter((txOut) => equalBytes(txOut.publicKey, publicKey));
        offer(`a view-key holder copies the lock of transaction ${number}`, {
          author: "viewKeyHolder",
          outputs: copies,
        });
      }
    }
  }

  const expiring = transactions.findIndex(
    ({ tx }, number) =>
      tx.prefix.tombstoneBlock > countBlocks(blocks) &&
      !blocks.some(({ transaction }) => transaction === number),
  );
  if (expiring >= 0 && step.has("expiry")) {
    const index = transactions[expiring]!.tx.prefix.tombstoneBlock - 1n;
    offer(`transaction ${expiring} expires`, { author: "stranger", index });
  }
  return actions;
}

function listStoreActions(step: Step): readonly Action[] {
  const { stores, backup, processes } = step.world;
  const store = stores[0]!;
  if (backup === undefined || store === backup) return [];
  const isEmpty = Object.keys(backup.records).length === 0;
  const restore = () => {
    step.log.push(isEmpty ? "the first device loses its store" : "the first device restores its backup");
    step.update({
      stores: stores.with(0, backup),
      backup: undefined,
      processes: processes.map((process) => (process.device === 0 ? startProcess(process) : process)),
    });
  };
  const save = () => {
    step.log.push("the first device takes a backup");
    step.update({ backup: store });
  };
  return isEmpty && step.has("backup") ? [save] : [restore];
}
