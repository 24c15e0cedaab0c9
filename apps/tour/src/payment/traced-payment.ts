import { createIdempotencyKey, requestTestFunds, type WalletEvent } from "@mobilecoin-ts/client/worker";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { abortable, reasonOf } from "@mobilecoin-ts/runtime";
import { signal } from "@preact/signals";
import type { Observation } from "../phones/observation.ts";
import { findOutput, isIngested, readBlockCount } from "./devnet.ts";
import { poll } from "./poll.ts";
import { AMOUNT, findProblem, type Progress, type Step, type Submitted } from "./progress.ts";
import type { Session } from "./session.ts";

/** The balance below which Alice uses the faucet. It leaves 1 MOB for the fee. */
const MIN_BALANCE = AMOUNT + 10n ** 12n;
const STOPPED = "the devnet is not responding. If it has stopped, run npm run devnet again.";

/** One payment from Alice to Bob. Each step is recorded when the event that completes it is observed. */
export class TracedPayment {
  readonly progress = signal<Progress>({ times: {} });
  readonly #session: Session;
  readonly #stopping = new AbortController();
  readonly #stopped: AbortSignal;
  /** When the clock started, or undefined for a resumed payment, whose remaining steps cannot be timed. */
  #startedAt: number | undefined = performance.now();

  constructor(session: Session) {
    this.#session = session;
    this.#stopped = AbortSignal.any([session.ended, this.#stopping.signal]);
  }

  /** Sends the payment. Resolves once both wallets have it, it has failed, or the session has ended. */
  async run(): Promise<void> {
    const { alice, bob } = this.#session;
    try {
      await this.#follow(this.#pay());
    } finally {
      alice.onObservation = undefined;
      bob.onObservation = undefined;
    }
  }

  /** Shows a payment from an earlier visit, and follows its remaining steps. */
  static resume(session: Session, progress: Progress): TracedPayment {
    const payment = new TracedPayment(session);
    payment.#startedAt = undefined;
    payment.progress.value = progress;
    const { submitted, isPaid, times } = progress;
    const isFinished = isPaid && times.ingest !== undefined && times.view !== undefined;
    if (submitted !== undefined && !isFinished) void payment.#follow(payment.#finish(submitted));
    return payment;
  }

  /** Stops counting the signatures of a finished payment. A resumed payment may still be pending, and continues. */
  stop(): void {
    if (this.#startedAt !== undefined) this.#stopping.abort();
  }

  /** Waits for the payment's steps, and records their failure. */
  async #follow(steps: Promise<void>): Promise<void> {
    try {
      await abortable(steps, this.#stopped);
    } catch (error) {
      await this.#session.checkChain(error);
      this.#update({ failure: reasonOf(error) });
      this.#stopping.abort();
    }
  }

  async #finish({ publicKey, receipt }: Submitted): Promise<void> {
    await Promise.all([this.#followBlock(publicKey), this.#receive(receipt)]);
    // Alice's reopened wallet has no record of the payment, but Fog now has its block.
    await this.#confirm(() => this.#session.alice.sync());
  }

  async #pay(): Promise<void> {
    const { alice, bob } = this.#session;
    await this.#session.checkChain();
    await this.#retry(() => this.#fund());

    if (alice.report !== undefined) this.#complete("report", { report: { ...alice.report, isCached: true } });
    alice.onObservation = (observation) => this.#observeAlice(observation);
    bob.onObservation = (observation) => this.#observeBob(observation);
    const payee = { to: String(bob.wallet.address), amount: { value: AMOUNT, tokenId: 0n } };
    // Each run of the tour repeats the payment on purpose.
    const prepared = await this.#retry(() =>
      alice.wallet.prepare(payee, { idempotencyKey: createIdempotencyKey() }),
    );
    this.#update({ transaction: { fee: prepared.fee, keyImages: prepared.keyImages.map(bytesToHex) } });

    const onRetry = (error: unknown) => {
      if (this.progress.value.times.validators === undefined) this.#update({ problem: findProblem(error) });
    };
    const payment = await this.#retry(() => alice.wallet.submit(prepared.id, { onRetry }));
    const [[paid], [receipt]] = await Promise.all([payment.outputs(), payment.receipts()]);
    if (paid === undefined || receipt === undefined)
      throw new Error("the payment has no output or receipt for Bob");
    const publicKey = bytesToHex(paid.publicKey);
    this.#complete("validators", { submitted: { publicKey, receipt: receipt.text } });

    // Bob can receive the payment before Alice's wallet confirms it, so these do not wait for each other.
    await Promise.all([
      this.#followBlock(publicKey),
      this.#receive(receipt.text),
      this.#confirm(() => payment.confirmed()),
    ]);
  }

  /** Syncs Alice, and uses the faucet if her balance is too low. Returns true once she can pay. */
  async #fund(): Promise<true> {
    const { alice } = this.#session;
    if ((await alice.sync()) >= MIN_BALANCE) return true;

    // If the devnet has stopped responding, the request to the faucet reports that.
    const nextBlock = await readBlockCount().catch(() => undefined);
    const paid = new AbortController();
    // This only names the service that delays the faucet, so its failure or cancellation is harmless.
    if (nextBlock !== undefined)
      this.#followFaucet(nextBlock, AbortSignal.any([paid.signal, this.#stopped])).catch(() => {});
    const request = () =>
      requestTestFunds(alice.wallet.address, { url: location.origin, signal: this.#stopped });
    const showError = (error: unknown) => void this.#update({ faucetError: reasonOf(error) });
    try {
      await poll(() => request().then(() => true, showError), this.#stopped);
      // While Fog has an injected fault, the faucet responds before the wallet can find the coins.
      await poll(async () => (await alice.sync()) >= MIN_BALANCE || undefined, this.#stopped);
    } finally {
      paid.abort();
      this.#update({ funding: undefined, faucetError: undefined });
    }
    // The faucet's own payment is not part of the measurement.
    this.#startedAt = performance.now();
    return true;
  }

  async #followFaucet(nextBlock: bigint, signal: AbortSignal): Promise<void> {
    this.#update({ funding: "block" });
    await poll(async () => (await readBlockCount()) > nextBlock || undefined, signal);
    if (!signal.aborted) this.#update({ funding: "ingest" });
    await poll(async () => (await isIngested(nextBlock)) || undefined, signal);
    if (!signal.aborted) this.#update({ funding: "view" });
  }

  #observeAlice(observation: Observation): void {
    if (observation.kind === "report")
      this.#complete("report", { report: { ...observation.report, isCached: false } });
    if (observation.kind !== "call") return;
    if (observation.method === "GetOutputs") this.#complete("ledger", { ringBytes: observation.received });
    if (observation.method === "ClientTxPropose") this.#update({ proposalBytes: observation.sent });
  }

  #observeBob(observation: Observation): void {
    // A small block arrives in the response to a held request, and any other payment in the response to a query.
    if (observation.kind !== "call" || !["WaitForBlock", "Query"].includes(observation.method)) return;
    this.#update({ queryBytes: Math.max(observation.received, this.progress.value.queryBytes ?? 0) });
  }

  async #followBlock(publicKey: string): Promise<void> {
    const output = await this.#watch("block", () => findOutput(publicKey));
    this.#complete("block", { output });

    // Slower validators sign later. This only updates their count, so its failure or cancellation is harmless.
    poll(async () => {
      const latest = await findOutput(publicKey);
      if (latest !== undefined) this.#update({ output: latest });
      return latest?.isComplete || undefined;
    }, this.#stopped).catch(() => {});

    await this.#watch("ingest", async () => (await isIngested(BigInt(output.blockIndex))) || undefined);
    this.#complete("ingest");
  }

  /** Passes the receipt to Bob, as a chat message would, and checks it again after each of his wallet's events. */
  async #receive(receipt: string): Promise<void> {
    const { alice, bob, bobListeners } = this.#session;
    const from = String(alice.wallet.address);
    let wake = () => {};
    const listener = (event: WalletEvent) => {
      if (event.type === "unreachable") this.#update({ problem: findProblem(event.error) });
      wake();
    };
    bobListeners.add(listener);
    try {
      for (;;) {
        const nextEvent = new Promise<void>((resolve) => (wake = resolve));
        const status = await bob.wallet.verifyReceipt(receipt, { from });
        if (status.state === "received")
          return this.#complete("view", { received: status.value, problem: undefined });
        if (status.state !== "pending")
          throw new Error(`Bob's wallet reports the receipt as ${status.state}`);
        await abortable(nextEvent, this.#stopped);
      }
    } finally {
      bobListeners.delete(listener);
    }
  }

  /** Shows the payment as paid once `confirm` has updated Alice's wallet. */
  async #confirm(confirm: () => Promise<unknown>): Promise<void> {
    await this.#retry(confirm);
    this.#session.alice.showBalance();
    this.#update({ isPaid: true });
  }

  /** Repeats a wallet call for as long as it fails because of a service. Throws any other error. */
  async #retry<T>(call: () => Promise<T>): Promise<T> {
    const result = await poll(async () => {
      try {
        return await call();
      } catch (error) {
        const problem = findProblem(error);
        if (problem === undefined) throw error;
        const isRunning = await this.#session.checkChain(error);
        this.#update({ problem: isRunning ? problem : { ...problem, message: STOPPED } });
        return undefined;
      }
    }, this.#stopped);
    this.#update({ problem: undefined });
    return result;
  }

  /** Polls one of the devnet's routes for a step's result. A failed request is shown at that step, and repeated. */
  #watch<T>(step: Step, read: () => Promise<T | undefined>): Promise<T> {
    return poll(async () => {
      try {
        const result = await read();
        if (this.progress.value.problem?.step === step) this.#update({ problem: undefined });
        return result;
      } catch {
        this.#update({ problem: { step, message: STOPPED } });
        return undefined;
      }
    }, this.#stopped);
  }

  #complete(step: Step, facts: Partial<Progress> = {}): void {
    const { times, enclaves } = this.progress.value;
    const time = this.#startedAt === undefined ? (times[step] ?? null) : performance.now() - this.#startedAt;
    // A reopened wallet has not attested every enclave, so the measurements belong to the payment.
    const alice = this.#session.alice.enclaves.value;
    const attested = {
      report: alice.fogIngest ?? enclaves?.report,
      ledger: alice.fogLedger ?? enclaves?.ledger,
      validators: alice.consensus ?? enclaves?.validators,
      view: this.#session.bob.enclaves.value.fogView ?? enclaves?.view,
    };
    this.#update({ ...facts, times: { ...times, [step]: time }, enclaves: attested });
  }

  #update(facts: Partial<Progress>): void {
    this.progress.value = { ...this.progress.value, ...facts };
  }
}
