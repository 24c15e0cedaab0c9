/**
 * A user whose payment has failed often sends a new one instead, and a retry of the first would then pay twice. This module
 * records the order in which calls with equal terms were requested. It uses positions and not times, because clocks step
 * and a retry overwrites its call's time.
 */
import { f, message } from "@mobilecoin-ts/wire";
import { SdkError } from "../../error.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import type { PaymentContext } from "../context.ts";
import { readRequestId } from "../journal/request-id.ts";
import { findOutcome } from "../journal/state.ts";
import { canonicalTerms } from "../model/terms.ts";
import type { Intent } from "../plan/intent.ts";
import { type CallRecord, findCallRecord, listCallRecords } from "./call-records.ts";

/** The record kind. The record's id is the result of `identifyRequest`. */
const ORDER = "payment call order";
const PAGE_SIZE = 64;

interface Entry {
  readonly id: string;
  /** The number of payments that the journal had when the call was requested. */
  readonly position: number;
}

const orderCodec = message<{ readonly entries: readonly Entry[] }>("CallOrder", {
  entries: f.repeated(1, message<Entry>("OrderedCall", { id: f.string(1), position: f.uint32(2) })),
});

function decodeEntries(bytes: Uint8Array | undefined): readonly Entry[] {
  return bytes === undefined ? [] : orderCodec.decode(bytes).entries;
}

/** Returns a string that is equal for requests with the same payees, amounts and request id. */
function identifyRequest({
  terms,
  paymentRequestId = 0n,
}: Pick<Intent, "terms" | "paymentRequestId">): string {
  return `${canonicalTerms(terms)} ${paymentRequestId}`;
}

/** Records a call as the latest one with its terms. A retry keeps the position of the call that it repeats. */
export async function recordRequest(
  context: PaymentContext,
  records: WalletRecords,
  intent: Intent,
): Promise<void> {
  const entry = { id: intent.id, position: await context.pipeline.journal.count() };
  await records.update(ORDER, identifyRequest(intent), (bytes) =>
    orderCodec.encode({ entries: [...decodeEntries(bytes).filter(({ id }) => id !== entry.id), entry] }),
  );
}

/**
 * Returns an error if another payment or saved call may have replaced a key's saved call. A retry throws it, and a review
 * shows it as a warning. It reads only the store.
 */
export async function findReplacement(
  context: PaymentContext,
  records: WalletRecords,
  intent: Intent,
): Promise<SdkError | undefined> {
  const call = await findCallRecord(records, intent.id);
  if (call === undefined || !matchesCall(call, intent)) return undefined;
  const outcome = findOutcome(await context.pipeline.journal.findOrNew(intent));
  if (outcome === "paid") return undefined;

  const entries = decodeEntries(await records.get(ORDER, identifyRequest(intent)));
  if (!(await isReplaced(context, records, intent, entries))) return undefined;
  if (entries.some(({ id }) => id === intent.id)) {
    return new SdkError(
      "InvalidPayment",
      "a later payment has the same payees, amounts and request id, so a retry could pay twice; to send this one as well, review and confirm it with the same key",
      { data: { reason: "replaced", advice: "review" } },
    );
  }

  // A payment that can still land must never be sent under a new key.
  const canLand = outcome === "unknown";
  const advice = canLand ? "before you confirm it" : "and send a new payment if this one is still due";
  return new SdkError(
    "InvalidPayment",
    `another payment has the same payees, amounts and request id, and may have replaced this one; check the history ${advice}`,
    { data: { reason: "replaced", advice: canLand ? "checkHistory" : "sendNew" } },
  );
}

async function isReplaced(
  context: PaymentContext,
  records: WalletRecords,
  intent: Intent,
  entries: readonly Entry[],
): Promise<boolean> {
  const index = entries.findIndex(({ id }) => id === intent.id);
  for (const { id } of entries.slice(index + 1)) {
    const call = await findCallRecord(records, id);
    if (call !== undefined && matchesCall(call, intent) && !(await isWithdrawn(context, id))) return true;
  }

  // If the call has no recorded position, any other call or payment may be later.
  if (index < 0) {
    let matches = 0;
    for await (const call of listCallRecords(records))
      if (matchesCall(call, intent) && ++matches > 1) return true;
  }

  const ordered = new Set([intent.id, ...entries.map(({ id }) => id)]);
  for (let position = entries[index]?.position ?? 0; ;) {
    const page = await context.pipeline.journal.list(position, PAGE_SIZE);
    if (page.records.length === 0) return false;
    for (const { id, terms } of page.records) {
      if (ordered.has(id)) continue;
      if (canonicalTerms(terms) !== canonicalTerms(intent.terms)) continue;
      if ((await mayHaveRequestId(context, id, intent)) && !(await isWithdrawn(context, id))) return true;
    }
    position = page.next;
  }
}

function matchesCall({ terms, options, isCancelled }: CallRecord, intent: Intent): boolean {
  // A call whose options could not be stored may have any request id.
  const { paymentRequestId } = options ?? intent;
  return !isCancelled && identifyRequest({ terms, paymentRequestId }) === identifyRequest(intent);
}

async function mayHaveRequestId(
  { account, pipeline }: PaymentContext,
  id: string,
  intent: Intent,
): Promise<boolean> {
  const attempt = (await pipeline.journal.find(id))?.attempts.at(-1);
  return attempt === undefined || (readRequestId(account, attempt) ?? 0n) === (intent.paymentRequestId ?? 0n);
}

/** Returns whether a payment was stopped, discarded or cancelled, and none of its transactions has landed or still can. */
async function isWithdrawn({ pipeline: { journal } }: PaymentContext, id: string): Promise<boolean> {
  const stopped = await journal.findStopped(id);
  if (stopped !== undefined) return findOutcome(stopped) === "unpaid";
  const state = (await journal.findSummary(id))?.state;
  return state?.kind === "void" && (state.reason === "discarded" || state.isCancelled === true);
}
