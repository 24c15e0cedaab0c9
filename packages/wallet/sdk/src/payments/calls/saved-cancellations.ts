/**
 * A stop does not show whether the user has agreed to a cancellation's fee, so a hook saves that approval separately. It
 * belongs to one stop: a later stop or a new request ends it. The wallet never sends a saved cancellation automatically.
 */
import { f, message } from "@mobilecoin-ts/wire";
import { findMissingKeys } from "../../migrations/cancellations.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import type { Journal } from "../journal/journal.ts";
import { isCancelled, type PaymentSummary } from "../journal/state.ts";

interface SavedCancellation {
  /** The payment's `discards` after the stop, or 0 if the approval has ended. */
  readonly discards: number;
  readonly maxFee: bigint | undefined;
  /** The idempotency key, because the store cannot list record ids. */
  readonly id: string;
}

/** The record kind. The record's id is the idempotency key. */
const CANCELLATION = "cancellation call";

const codec = message<SavedCancellation>("CancellationCall", {
  discards: f.uint32(1),
  maxFee: f.uint64(2, { optional: true }),
  id: f.string(3),
});

/** Saves the approval for a payment's latest stop, unless another process has saved one for a later stop. */
export async function saveCancellation(
  records: WalletRecords,
  { id, discards }: PaymentSummary,
  maxFee: bigint | undefined,
): Promise<void> {
  await records.update(CANCELLATION, id, (bytes) =>
    bytes && codec.decode(bytes).discards > discards ? bytes : codec.encode({ discards, maxFee, id }),
  );
}

/** Ends the approval for a payment's latest stop, if it has one. */
export async function endCancellation(records: WalletRecords, payment: PaymentSummary): Promise<void> {
  if ((await findCancellation(records, payment)) === undefined) return;
  await records.update(CANCELLATION, payment.id, (bytes) =>
    bytes && codec.decode(bytes).discards === payment.discards
      ? codec.encode({ discards: 0, maxFee: 0n, id: payment.id })
      : bytes,
  );
}

/** Returns a payment's approved cancellation, if it is unfinished. */
export async function findCancellation(
  records: WalletRecords,
  payment: PaymentSummary,
): Promise<SavedCancellation | undefined> {
  if (payment.cancelRequest === undefined || isCancelled(payment)) return undefined;
  const bytes = await records.get(CANCELLATION, payment.id);
  const saved = bytes && codec.decode(bytes);
  return saved?.discards === payment.discards ? saved : undefined;
}

/** Returns the keys that have an approved, unfinished cancellation. It checks only `candidates`, if they are specified. */
export async function listCancellations(
  journal: Journal,
  records: WalletRecords,
  candidates?: readonly string[],
): Promise<readonly string[]> {
  const unfinished: string[] = [];
  for (const id of candidates ?? (await listApprovedKeys(journal, records))) {
    const payment = await journal.findSummary(id);
    if (payment !== undefined && (await findCancellation(records, payment))) unfinished.push(id);
  }
  return unfinished;
}

async function listApprovedKeys(journal: Journal, records: WalletRecords): Promise<ReadonlySet<string>> {
  const keys = new Set<string>();
  for await (const bytes of records.each(CANCELLATION)) {
    const { id, discards } = codec.decode(bytes);
    if (discards > 0) keys.add(id);
  }
  await findMissingKeys(keys, journal, (id) =>
    records.update(CANCELLATION, id, (bytes) => bytes && codec.encode({ ...codec.decode(bytes), id })),
  );
  return keys;
}
