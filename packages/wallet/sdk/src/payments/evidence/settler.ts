import { type BlockIndex, MAX_OUTPUTS } from "@mobilecoin-ts/transaction";
import { findLifetime } from "../../network/block-range.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import type { AccountSync } from "../../sync/account-sync.ts";
import { type AttemptFailure, prefixOf, spentKeyImages } from "../journal/attempt.ts";
import type { Journal } from "../journal/journal.ts";
import { isOpen, liveAttempts, type PaymentRecord, transition, type Verdict } from "../journal/state.ts";
import type { NamedTerms } from "../model/terms.ts";
import { examineAttempt, findEarliest, isExactBuild } from "./attempt-evidence.ts";
import { findEquivalentPayment } from "./equivalent-evidence.ts";
import { KeyEvidence, type KeyQuery, type KeyVerdict } from "./key-evidence.ts";
import type { LedgerView } from "./ledger-reader.ts";

export interface SettleOptions {
  /** Whether the caller would build a new transaction if the existing transactions have failed. */
  readonly canRebuild: boolean;
  /** Whether to query the network for output public keys that were not found while syncing. */
  readonly probes?: boolean;
  /**
   * Whether to run the full idempotency key check, ignoring cached results. Set this if a transaction is about to be
   * built.
   */
  readonly isThorough?: boolean;
}

/** Returns what the ledger shows about a payment's idempotency key. For `blocks`, see `KeyEvidence`. */
export type ExamineKey = (
  payment: NamedTerms,
  blocks: Iterable<BlockIndex>,
  query: KeyQuery,
) => Promise<KeyVerdict>;

export type SettlerJournal = Pick<Journal, "open" | "find" | "apply">;

/** Updates payments in the journal based on the synced ledger. Only this class marks a payment as `paid`. */
export class Settler {
  readonly #account: AccountKeys;
  readonly #ledger: LedgerView;
  readonly #journal: SettlerJournal;
  readonly #sync: Pick<AccountSync, "saveIfQuick">;
  readonly #examineKey: ExamineKey;
  /**
   * A cache of ledger check results. It saves work, because open payments are polled far more often than blocks arrive.
   */
  readonly #verdicts = new WeakMap<
    PaymentRecord,
    { readonly syncState: string; readonly verdict: Verdict }
  >();

  constructor(
    account: AccountKeys,
    ledger: LedgerView,
    journal: SettlerJournal,
    sync: Pick<AccountSync, "saveIfQuick">,
    examineKey: ExamineKey = (payment, blocks, query) =>
      new KeyEvidence(account, ledger, payment, blocks).verdict(query),
  ) {
    this.#account = account;
    this.#ledger = ledger;
    this.#journal = journal;
    this.#sync = sync;
    this.#examineKey = examineKey;
  }

  /** Updates every open payment from the ledger. If any update fails, throws the first error after trying them all. */
  async settleAll(canRebuild: (id: string) => boolean): Promise<void> {
    const errors: unknown[] = [];
    for (const record of [...this.#journal.open.values()]) {
      await this.settle(record, { canRebuild: canRebuild(record.id) }).catch((error: unknown) =>
        errors.push(error),
      );
    }
    if (errors.length > 0) throw errors[0];
  }

  /**
   * Updates one payment from the ledger. The payment does not have to be stored yet. Propagates network and store
   * errors.
   */
  async settle(
    record: PaymentRecord,
    options: SettleOptions,
  ): Promise<{ record: PaymentRecord; verdict: Verdict }> {
    const verdict = await this.#cachedVerdict(record, options);
    if (verdict.paid !== undefined && verdict.paid.attemptId === undefined) {
      // The transaction that landed may have been stored by another process in the meantime.
      const latest = await this.#journal.find(record.id);
      if (latest !== undefined && latest.revision > record.revision && isOpen(latest))
        return this.settle(latest, options);
    }
    const event = { type: "observed", terms: record.terms, verdict, canRebuild: options.canRebuild } as const;
    const changes = transition(record, event) !== record;
    // A sync skips a payment that has already failed. It is updated first, so that a crash cannot leave it out.
    const cancelled = changes && record.cancels !== undefined && (await this.#journal.find(record.cancels));
    if (cancelled) await this.settle(cancelled, { canRebuild: true, isThorough: true });
    // Otherwise a wallet that is killed now would reopen with its old balance and without the payment, until it syncs.
    if (changes && verdict.paid !== undefined) await this.#sync.saveIfQuick();
    return { verdict, record: changes ? await this.#journal.apply(record, event) : record };
  }

  /** Returns the verdict of a thorough `settle` and caches its blocks, without updating the payment. */
  examine(record: PaymentRecord, probes: boolean): Promise<Verdict> {
    return this.#verdict(record, { canRebuild: true, isThorough: true, probes });
  }

  async #cachedVerdict(record: PaymentRecord, options: SettleOptions): Promise<Verdict> {
    const { owned } = this.#ledger;
    const { blockCount } = owned;
    const syncState = `${blockCount} ${owned.revision}`;
    const cached = this.#verdicts.get(record);
    if (cached?.syncState === syncState && !options.probes && !options.isThorough) return cached.verdict;
    const verdict = await this.#verdict(record, options);
    // A concurrent sync may have found the block after the attempts were examined, and one of them may be in it.
    const paidIn = verdict.paid?.blockIndex;
    if (paidIn !== undefined && paidIn >= blockCount && paidIn < owned.blockCount)
      return this.#cachedVerdict(record, options);
    // A lagging server may change its response about other accounts' key images even if there is no new block.
    await owned.load(liveAttempts(record).flatMap(({ built }) => ("unsigned" in built ? built.inputs : [])));
    const keyImages = liveAttempts(record).flatMap(({ built }) => spentKeyImages(built, owned));
    await owned.load(keyImages);
    const isStable = keyImages.every((keyImage) => owned.find(keyImage) !== undefined);
    if (isStable) this.#verdicts.set(record, { syncState, verdict });
    return verdict;
  }

  async #verdict(
    record: PaymentRecord,
    { probes = false, isThorough = false }: SettleOptions,
  ): Promise<Verdict> {
    const failures = new Map<string, AttemptFailure>();
    let equivalent: Verdict["paid"];
    for (const attempt of liveAttempts(record)) {
      // Look up the output keys of an expired transaction on the network. If the transaction expired because one of
      // those keys was already used, every retry would expire too unless the collision is detected.
      const hasExpired =
        record.state.kind === "pending" && attempt.built.tombstoneBlock <= this.#ledger.owned.blockCount;
      const outcome = await examineAttempt(this.#ledger, attempt, probes || hasExpired);
      if (typeof outcome === "bigint") {
        const paid = { blockIndex: outcome, outputs: attempt.outputs, attemptId: attempt.id };
        if (await isExactBuild(this.#ledger, attempt, outcome)) return { failures, paid };
        const outputs = attempt.outputs.filter(({ role }) => role !== "change" && role !== "lock");
        equivalent = { blockIndex: outcome, outputs, attemptId: undefined };
      } else if (outcome !== undefined) failures.set(attempt.id, outcome);
    }
    // A payment that has only waited has no lock yet, but its key may have been paid elsewhere or after a backup.
    const isUnbuilt = record.allAttempts.length === 0 && record.terms.purpose !== "adopted";
    const generation = record.generation ?? (isUnbuilt ? 0 : undefined);
    const isUnaffected = liveAttempts(record).length > 0 && failures.size === 0;
    const adopted = record.terms.purpose === "adopted" ? record.attempts[0] : undefined;
    if (adopted !== undefined && !isUnaffected)
      equivalent ??= await findEquivalentPayment(this.#account, this.#ledger, prefixOf(adopted.built));
    if (equivalent !== undefined) return { failures, paid: equivalent };
    // An attempt fails as soon as any output takes its lock, so the idempotency key needs to be checked only after an
    // attempt has failed.
    if (generation === undefined || (isUnaffected && !isThorough)) return { failures };
    const blocks = await this.#listConflictingBlocks(record, failures);
    // The largest batches have no room for a second lock. Consensus cannot detect a used legacy lock for those batches,
    // so the wallet has to look it up.
    const probesLegacyLock = record.hasCollided || record.terms.recipients.length + 3 > MAX_OUTPUTS;
    const hasCollided = [...failures.values()].includes("outputTaken");
    return {
      failures,
      ...(await this.#examineKey(record, blocks, {
        generation,
        probes: probes || hasCollided,
        probesLegacyLock,
        isThorough,
      })),
    };
  }

  /**
   * Returns the blocks that made attempts fail by spending an input. Another device may have paid the key there. The
   * wallet read these blocks to establish the failures, so Fog's operator already knows of them.
   */
  async #listConflictingBlocks({ attempts }: PaymentRecord, failures: Verdict["failures"]) {
    const blocks = new Set<BlockIndex>();
    for (const { id, built, inputs, failure = failures.get(id) } of attempts) {
      if (failure !== "inputSpent") continue;
      const keyImages = spentKeyImages(built, await this.#ledger.owned.load(inputs));
      const lifetime = findLifetime(built.tombstoneBlock);
      const spends = await Promise.all(keyImages.map((keyImage) => this.#ledger.spentIn(keyImage, lifetime)));
      const spentIn = findEarliest(spends);
      if (spentIn !== undefined) blocks.add(spentIn);
    }
    return blocks;
  }
}
