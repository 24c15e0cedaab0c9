/** Lists the earlier payments that a new one may repeat, from the journal and the synced blocks. It never uses the network. */

import { wallClock } from "@mobilecoin-ts/runtime";
import type { AccountBlock } from "../account/archive/account-blocks.ts";
import { MemoReader } from "../account/memo-reader.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import { findCallRecord } from "../payments/calls/call-records.ts";
import {
  findOrigin,
  identifyOrder,
  identifyPayment,
  type KeylessEntry,
} from "../payments/calls/keyless-records.ts";
import { hasApproved, type ReviewRecord } from "../payments/calls/review-records.ts";
import type { PaymentContext } from "../payments/context.ts";
import { readRequestId } from "../payments/journal/request-id.ts";
import { findOutcome, type PaymentSummary } from "../payments/journal/state.ts";
import { INTERRUPTED_MS, type Repeat, type RepeatPeriod } from "../payments/model/repeats.ts";
import { payeesOf } from "../payments/model/terms.ts";
import type { RepeatOrder } from "../payments/plan/intent.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { readBlockEntries } from "./block-entries.ts";
import {
  describeMemos,
  type EarlierPayment,
  identifyAnyRequest,
  listIdentities,
  listStoredPayees,
  nameRecipients,
} from "./earlier-payments.ts";
import { isInPeriod, RepeatBlocks, toMilliseconds } from "./repeat-blocks.ts";

export interface Search {
  readonly order: RepeatOrder;
  /** The record of the key's earlier attempts. */
  readonly retried: ReviewRecord | undefined;
}

/** An order, and what the store knows about its equal payments. */
interface Query extends Search {
  readonly names: readonly string[];
  readonly identities: readonly string[];
  /** The equal payments that had no key. */
  readonly keyless: readonly KeylessEntry[];
  readonly period: RepeatPeriod & { readonly firstBlock: bigint };
}

export class RepeatFinder {
  readonly #context: PaymentContext;
  readonly #records: WalletRecords;
  readonly #blocks: RepeatBlocks;

  constructor(
    context: PaymentContext,
    records: WalletRecords,
    readOutputs: () => AsyncIterable<UnverifiedTxOut>,
  ) {
    this.#context = context;
    this.#records = records;
    this.#blocks = new RepeatBlocks(context.source, readOutputs);
  }

  /** Returns each order's repeats, oldest first. A retry's period also starts with its first attempt. Throws the store's errors. */
  async find(searches: readonly Search[], searched: RepeatPeriod): Promise<readonly (readonly Repeat[])[]> {
    const { pipeline, source } = this.#context;
    const known = [];
    for (const search of searches) {
      const keyless = await pipeline.repeats.marks.read(identifyOrder(search.order));
      const own = search.retried ? undefined : await pipeline.journal.findSummary(search.order.id);
      known.push({
        ...search,
        keyless,
        startedAt: Number(search.retried?.startedAt ?? own?.createdAt ?? Infinity),
      });
    }

    // A payment in a block that is not synced yet is always recent.
    const { blockCount } = source.outputs;
    const shortest = extendPeriod({ ...searched, firstBlock: blockCount }, searched);
    const queries = known.map(({ startedAt, ...query }) => ({
      ...query,
      names: nameRecipients(query.order),
      identities: listIdentities(query.order),
      // A block's timestamp is rounded down to a second.
      period: extendPeriod(shortest, {
        since: startedAt - 1000,
        firstBlock: query.retried?.firstBlock,
      }),
    }));
    const longest = queries.reduce((period, query) => extendPeriod(period, query.period), shortest);

    const earlier = [...(await this.#readEarlier(queries, longest, blockCount))];
    const legs = earlier.flatMap((payment) => payment.payees.map(({ name }) => ({ name, payment })));
    const byName = Map.groupBy(legs, ({ name }) => name);
    return queries.map((query) =>
      [...new Set(query.names.flatMap((name) => byName.get(name)?.map(({ payment }) => payment) ?? []))]
        .flatMap((payment) => compare(query, payment) ?? [])
        .sort((a, b) => Number(a.blockIndex ?? Number.MAX_VALUE) - Number(b.blockIndex ?? Number.MAX_VALUE)),
    );
  }

  /** Returns the payments that are undecided, recent, listed as keyless or made for an order's request, and some others. */
  async #readEarlier(
    queries: readonly Query[],
    period: RepeatPeriod,
    blockCount: bigint,
  ): Promise<Iterable<EarlierPayment>> {
    const { account, pipeline, source } = this.#context;
    const hasSweep = queries.some(({ order }) => order.isSweep);
    const amounts = new Set(queries.flatMap(({ order }) => listAmounts(order)));
    const isAmountWanted = (value: bigint | undefined) =>
      hasSweep || value === undefined || amounts.has(value);
    const keylessIds = queries.flatMap(({ keyless }) => keyless.map(({ id }) => id));

    const blocks = await this.#readBlocks(queries, await this.#blocks.listRecent(period, isAmountWanted));
    const memos = new MemoReader(account, new Map(), source.outputs.unverified);
    const entries = await readBlockEntries(this.#context, undefined, memos, blocks);
    const described = blocks.flatMap((block, i) => describeMemos(block, entries[i] ?? []));
    const payments = new Map(described.map((payment) => [payment.id, payment]));

    const times = new Map(
      entries.flat().flatMap(({ paymentId, time }) => (paymentId ? [[paymentId, time]] : [])),
    );
    const recency = { createdAfter: BigInt(period.since), paidAfter: blockCount - 1n };
    const names = new Set(queries.flatMap((query) => query.names));
    for (const record of await pipeline.journal.listRecent(recency, [...times.keys(), ...keylessIds])) {
      const { id, state, terms } = record;
      const payees = listStoredPayees(record);
      const blockIndex = state.kind === "paid" ? state.blockIndex : undefined;
      // An unsigned payment counts, because no check can stop it once its signer has the request.
      const isUnpaid = findOutcome(record) === "unpaid" && state.kind !== "unsigned";
      if (isUnpaid || !payees.some(({ name }) => names.has(name))) continue;
      const isSkippedBlock = blockIndex !== undefined && blockIndex < blockCount && !times.has(id);
      if (isSkippedBlock && !payees.some(({ value }) => isAmountWanted(value))) continue;

      const memo = payments.get(id);
      const requestId = memo?.requestId ?? (await this.#readRequestId(id));
      const identities = [await this.#identify(record, requestId)];
      const { tokenId } = terms;
      const landing = { blockIndex, time: times.get(id), paymentIntentId: memo?.paymentIntentId };
      payments.set(id, { id, record, identities, tokenId, payees, requestId: requestId ?? 0n, ...landing });
    }
    return payments.values();
  }

  /** Returns the recent blocks together with those of the orders' requests and interrupted payments. */
  async #readBlocks(queries: readonly Query[], recent: readonly AccountBlock[]): Promise<AccountBlock[]> {
    const { pipeline, source } = this.#context;
    const wanted = new Set<bigint>();
    for (const { order, keyless } of queries) {
      for (const blockIndex of await this.#blocks.listForRequest(order)) wanted.add(blockIndex);
      for (const { id, isMarked } of keyless) {
        const state =
          isMarked && id !== order.id ? (await pipeline.journal.findSummary(id))?.state : undefined;
        if (state?.kind === "paid") wanted.add(state.blockIndex);
      }
    }

    const blocks = [...recent];
    for (const { blockIndex } of recent) wanted.delete(blockIndex);
    for (const from of wanted)
      blocks.push(...(await source.outputs.readBlocks({ from, to: from + 1n, limit: 1 })));
    return blocks;
  }

  /** Returns a stored payment's request id, 0 if it has none, or undefined if it has neither a transaction nor a saved call. */
  async #readRequestId(id: string): Promise<bigint | undefined> {
    const { account, pipeline } = this.#context;
    const attempt = (await pipeline.journal.find(id))?.attempts.at(-1);
    if (attempt !== undefined) return readRequestId(account, attempt) ?? 0n;
    const options = (await findCallRecord(this.#records, id))?.options;
    return options && (options.paymentRequestId ?? 0n);
  }

  async #identify({ id, terms }: PaymentSummary, requestId: bigint | undefined): Promise<string> {
    if (requestId === undefined) return (await findOrigin(this.#records, id)) ?? identifyAnyRequest(terms);
    return identifyPayment({ terms, requestIds: terms.recipients.map(() => requestId) });
  }
}

function extendPeriod(period: Query["period"], other: RepeatPeriod): Query["period"] {
  let { firstBlock } = period;
  if (other.firstBlock !== undefined && other.firstBlock < firstBlock) firstBlock = other.firstBlock;
  return { ...period, since: Math.floor(Math.min(period.since, other.since)), firstBlock };
}

/** Returns the repeat that an earlier payment to one of the order's recipients is, if it is one. */
function compare(query: Query, payment: EarlierPayment): Repeat | undefined {
  const { order, names, identities, keyless, period, retried } = query;
  const { id, record, tokenId, requestId, blockIndex, paymentIntentId } = payment;
  if (id === order.id) return undefined;
  const entry = keyless.find((one) => one.id === id);
  const paidAt = blockIndex === undefined ? undefined : findLandingTime(payment, entry);
  const isRecent = blockIndex === undefined || isInPeriod(period, blockIndex, paidAt);
  const shares = payment.payees.filter(({ name }) => names.includes(name)).map(({ value }) => value);

  const isEqual = entry !== undefined || payment.identities.some((identity) => identities.includes(identity));
  const isRecentlyEqual = isEqual && isRecent;
  const isInterrupted = entry?.isMarked === true && wallClock.now() - (paidAt ?? 0) < INTERRUPTED_MS;
  // An invoice has its own address, so it also counts the payments that name no request.
  const namesRequest = requestId === order.paymentRequestId || (requestId === 0n && order.isInvoice === true);
  const isForRequest = Boolean(order.paymentRequestId) && namesRequest;
  // Two requests are two orders, but a payment that names none may have been meant for the other's request.
  const mayBeSameOrder = requestId === 0n || !order.paymentRequestId;
  const hasAmount =
    tokenId === order.terms.tokenId && listAmounts(order).some((value) => shares.includes(value));
  const isSimilar = blockIndex === undefined || (isRecent && hasAmount && mayBeSameOrder);

  let reason: Repeat["reason"];
  if (isForRequest) reason = "request";
  else if (isRecentlyEqual) reason = "equal";
  else if (isInterrupted) reason = "interrupted";
  else if (isSimilar && order.terms.purpose === "pay") reason = "similar";
  else return undefined;

  const known = shares.filter((value) => value !== undefined);
  const isSameCall = order.isSweep ? entry !== undefined : isEqual;
  const mayReplace =
    isRecentlyEqual && record !== undefined && retried !== undefined && isLater(record, retried);
  return {
    id,
    reason,
    paymentId: record?.id,
    isResumable: isSameCall && record !== undefined && record.cancelRequest === undefined,
    amount: known.length < shares.length ? undefined : { value: known.reduce((a, b) => a + b, 0n), tokenId },
    blockIndex,
    paidAt,
    paymentIntentId,
    rejectsKeyless: isRecentlyEqual || isInterrupted || (isForRequest && order.isAmountRequested === true),
    concernsOwnKey: isForRequest || mayReplace,
  };
}

/** Returns whether a payment was made after a key's first attempt. A saved call without a review's record has only its time. */
function isLater({ id, createdAt }: PaymentSummary, retried: ReviewRecord): boolean {
  return retried.firstBlock === undefined ? createdAt >= retried.startedAt : !hasApproved(retried, id);
}

/** Returns the latest evidence of when a payment landed, in Unix milliseconds. A block may have no timestamp, or an early one. */
function findLandingTime(
  { record, time }: EarlierPayment,
  entry: KeylessEntry | undefined,
): number | undefined {
  // A record without a transaction was created when the wallet found the payment, which may be much later.
  const createdAt = record?.allAttempts.length ? record.createdAt : 0n;
  return Math.max(toMilliseconds(time) ?? 0, Number(createdAt), Number(entry?.paidAt ?? 0n)) || undefined;
}

function listAmounts({ terms }: RepeatOrder): readonly bigint[] {
  return terms.purpose === "pay" ? payeesOf(terms).map(({ amount }) => amount.value) : [terms.amount];
}
