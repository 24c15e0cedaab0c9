import { SdkError } from "../../../packages/wallet/sdk/src/error.ts";
import type { SettleOptions } from "../../../packages/wallet/sdk/src/payments/evidence/settler.ts";
import {
  findOutcome,
  isCancelled,
  isOpen,
  type PaymentEvent,
  type PaymentRecord,
  resolveRecord,
} from "../../../packages/wallet/sdk/src/payments/journal/state.ts";
import type { PaymentOutcome } from "../../../packages/wallet/sdk/src/payments/model/outcome.ts";
import type { NamedTerms } from "../../../packages/wallet/sdk/src/payments/model/terms.ts";
import { reduce } from "../../../packages/wallet/sdk/src/payments/submit/reducer.ts";
import { hasEnded } from "../../../packages/wallet/sdk/src/payments/submit/submission-state.ts";
import { applyEvent, type Evidence, findPayment, rejectUnknownPayment, type Target } from "./evidence.ts";
import { isValid, type Synced } from "./ledger.ts";
import { findRequest, REQUESTS, type Request } from "./requests.ts";
import type { Feature, Scenario } from "./scenarios.ts";
import type { Choose } from "./search.ts";
import { type Audit, include, type Process, type Store, type Submission, type World } from "./world.ts";

export const UNAVAILABLE = new SdkError("NodeUnavailable", "the network is down", { retryable: true });

/** One atomic step of the model. It gives a process its journal and its ledger, and notes what the process reports. */
export class Step {
  world: World;
  /** The index of the process that takes the step. */
  actor = 0;
  readonly log: string[] = [];
  readonly scenario: Scenario;
  readonly evidence: Evidence;
  readonly choose: Choose;
  #synced: Synced | undefined;

  constructor(world: World, scenario: Scenario, evidence: Evidence, choose: Choose) {
    this.world = world;
    this.scenario = scenario;
    this.evidence = evidence;
    this.choose = choose;
  }

  get process(): Process {
    return this.world.processes[this.actor]!;
  }

  get store(): Store {
    return this.world.stores[this.process.device]!;
  }

  /** The blocks that the process has synced. If its source lags, they may lack any number of the newest blocks. */
  get synced(): Synced {
    if (this.#synced !== undefined) return this.#synced;
    const { blocks } = this.world;
    const lag = this.has("lag") ? this.choose([...blocks.keys(), blocks.length]) : 0;
    if (lag > 0) this.note(`has not synced the last ${lag} of ${blocks.length} blocks`);
    this.#synced = {
      blocks: lag === 0 ? blocks : blocks.slice(0, -lag),
      fogDevice: this.has("fog") ? this.process.device : undefined,
    };
    return this.#synced;
  }

  has(feature: Feature): boolean {
    return this.scenario.features.includes(feature);
  }

  /** Returns whether something happens that the scenario allows. The search tries both answers. */
  happens(feature: Feature): boolean {
    return this.has(feature) && this.choose([false, true]);
  }

  /** Logs what the process does. */
  note(action: string): void {
    this.log.push(`process ${"ABC"[this.actor]} ${action}`);
  }

  update(changes: Partial<World>): void {
    this.world = { ...this.world, ...changes };
  }

  updateProcess(changes: Partial<Process>): void {
    this.update({ processes: this.world.processes.with(this.actor, { ...this.process, ...changes }) });
  }

  setSubmission(id: string, submission: Submission | undefined): void {
    this.updateProcess({ submissions: { ...this.process.submissions, [id]: submission } });
  }

  /** Returns a payment's submission unless it has ended, like `Tracker.find`. */
  findRunning(id: string): Submission | undefined {
    const submission = this.process.submissions[id];
    return submission === undefined || hasEnded(submission.state) ? undefined : submission;
  }

  find(id: string): PaymentRecord | undefined {
    const record = findPayment(this.store.records, id);
    if (record !== undefined) this.#notify(record);
    return record;
  }

  read(id: string): PaymentRecord {
    return this.find(id) ?? rejectUnknownPayment();
  }

  findOrNew(payment: NamedTerms): PaymentRecord {
    return this.find(payment.id) ?? resolveRecord(this.store.records[payment.id], payment, 0n);
  }

  /** Applies an event to the journal. Throws the same errors as `Journal.apply`. */
  apply(payment: Target, event: PaymentEvent): PaymentRecord {
    const record = applyEvent(this.store.records, payment, event);
    this.#commit(record);
    if (event.type === "started" || event.type === "prepared" || event.type === "queued")
      this.#auditReopening(record.id);
    return record;
  }

  /** Updates a payment from the synced blocks. Throws the same errors as `Settler.settle`. */
  async settle(record: PaymentRecord, options: SettleOptions) {
    const { records } = this.store;
    const result = await this.evidence.settle({ synced: this.synced, records, record, options });
    for (const revision of result.revisions) this.#commit(revision);
    return result;
  }

  /** Updates every open payment from the synced blocks. */
  async settleAll(canRebuild: (id: string) => boolean): Promise<void> {
    for (const id of Object.keys(this.store.records).sort()) {
      const record = this.find(id);
      if (record !== undefined && isOpen(record)) await this.settle(record, { canRebuild: canRebuild(id) });
    }
  }

  /** Notes that a transaction was stored. */
  auditStored(number: number): void {
    this.#updateAudit({ stored: include(this.store.audit.stored, number) });
  }

  /** Notes that a caller has stopped a key. */
  auditStop(id: string, isFinal: boolean): void {
    const { stops } = this.store.audit;
    this.#updateAudit({ stops: { ...stops, [id]: isFinal ? "barred" : (stops[id] ?? "stopped") } });
    const processes = this.world.processes.map((process) =>
      process.device === this.process.device && process.call?.intent.id === id
        ? { ...process, call: { ...process.call, isStopped: true } }
        : process,
    );
    this.update({ processes });
  }

  /** Notes that the process proposes a payment's transaction. That is harmless once the transaction cannot land. */
  auditProposal(id: string, number: number): void {
    if (this.store.audit.stops[id] !== undefined && this.#canLand(id, number))
      this.#updateAudit({ proposedAfterStop: number });
  }

  #auditReopening(id: string): void {
    const { call } = this.process;
    const { stops, released } = this.store.audit;
    if (stops[id] !== "stopped" || call?.intent.id !== id || call.isStopped) return;
    if (!released.some((number) => this.#canLand(id, number)))
      this.#updateAudit({ stops: { ...stops, [id]: undefined } });
  }

  #canLand(id: string, number: number): boolean {
    const { request, tx } = this.world.transactions[number]!;
    return REQUESTS[request].id === id && isValid(this.world.blocks, tx);
  }

  /** Gives a transaction to a node or to the caller. */
  release(number: number): void {
    const { transactions } = this.world;
    if (!transactions[number]!.isReleased)
      this.update({
        transactions: transactions.with(number, { ...transactions[number]!, isReleased: true }),
      });
    this.#updateAudit({ released: include(this.store.audit.released, number) });
  }

  /**
   * Notes that the running call has reopened or joined a payment. A call is a new request until it returns or stores
   * its own transaction or wait. Background work never is.
   */
  auditRequest(record: PaymentRecord, isOwn: boolean): void {
    const { call } = this.process;
    if (call === undefined || call.isSpent || call.intent.id !== record.id) return;
    if (findOutcome(record) === "unpaid") return;
    this.#updateAudit({ requested: include(this.store.audit.requested, findRequest(record)) });
    if (isOwn) this.updateProcess({ call: { ...call, isSpent: true } });
  }

  /** Notes an outcome that the application can see, in a record or in the result of a call. */
  report(request: Request, outcome: PaymentOutcome | "cancelled"): void {
    const { reported } = this.world;
    const { requested } = this.store.audit;
    if (outcome === "paid" || outcome === "cancelled")
      this.update({ reported: { ...reported, [outcome]: include(reported[outcome], request) } });
    else if (outcome === "unpaid" && requested.includes(request))
      this.#updateAudit({ requested: requested.filter((other) => other !== request) });
  }

  #updateStore(changes: Partial<Store>): void {
    this.update({ stores: this.world.stores.with(this.process.device, { ...this.store, ...changes }) });
  }

  #updateAudit(changes: Partial<Audit>): void {
    this.#updateStore({ audit: { ...this.store.audit, ...changes } });
  }

  #commit(record: PaymentRecord): void {
    const { records } = this.store;
    if (record.state.kind === "new") {
      if (record.cancelRequest !== undefined)
        this.#updateStore({ records: { ...records, [record.id]: record } });
      return;
    }
    const previous = records[record.id];
    if (record !== previous) {
      this.#updateStore({ records: { ...records, [record.id]: record } });
      const request = findRequest(record);
      const outcome = findOutcome(record);
      if (record.revision !== previous?.revision)
        this.note(`stores the ${request} as ${describeState(record)}, outcome ${outcome}`);
      this.report(request, outcome);
      if (isCancelled(record)) this.report(request, "cancelled");
    }
    this.#notify(record);
  }

  /** Passes a revision to the journal's subscribers: the drafter and the payment's submission. */
  #notify(record: PaymentRecord): void {
    const { id } = record;
    const { built } = this.process;
    if (!isOpen(record) && built[id] !== undefined)
      this.updateProcess({ built: { ...built, [id]: undefined } });
    const submission = this.findRunning(id);
    if (submission === undefined || submission.state.record?.revision === record.revision) return;
    const { state } = reduce(submission.state, { type: "recorded", record }, { now: 0 });
    this.setSubmission(id, { ...submission, state });
  }
}

function describeState({ state }: PaymentRecord): string {
  if (state.kind === "void") return `void (${state.isCancelled ? "cancelled" : state.reason})`;
  if (state.kind === "paid" && state.lock !== undefined) return "paid (found by its lock)";
  return state.kind === "pending" && state.sender === undefined ? "pending (shared)" : state.kind;
}

/** Returns an error that the product may throw. Any other error is a fault in the model or the product, and is rethrown. */
export function expectSdkError(error: unknown): SdkError {
  if (error instanceof SdkError) return error;
  throw error;
}
