/**
 * Runs the product's `Settler`, `KeyEvidence` and `SeriesLocks` on the modelled ledger. Their results depend only on
 * their arguments, so each distinct question is asked once.
 */
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { SdkError } from "../../../packages/wallet/sdk/src/error.ts";
import {
  KeyEvidence,
  type KeyQuery,
} from "../../../packages/wallet/sdk/src/payments/evidence/key-evidence.ts";
import { SeriesLocks } from "../../../packages/wallet/sdk/src/payments/evidence/series.ts";
import {
  type ExamineKey,
  type SettleOptions,
  Settler,
  type SettlerJournal,
} from "../../../packages/wallet/sdk/src/payments/evidence/settler.ts";
import {
  type PaymentEvent,
  type PaymentRecord,
  resolveRecord,
  transition,
} from "../../../packages/wallet/sdk/src/payments/journal/state.ts";
import type { NamedTerms } from "../../../packages/wallet/sdk/src/payments/model/terms.ts";
import type { ValueTable } from "./canonical.ts";
import { type Synced, SyncedLedger } from "./ledger.ts";
import { ACCOUNT } from "./requests.ts";
import { buildTransaction, type TransactionSpec } from "./transactions.ts";
import type { Process, Store } from "./world.ts";

export type Target = Parameters<SettlerJournal["apply"]>[0];

interface KeyQuestion {
  readonly synced: Synced;
  readonly payment: NamedTerms;
  readonly blocks: readonly BlockIndex[];
  readonly query: KeyQuery;
}

interface SettleQuestion {
  readonly synced: Synced;
  readonly records: Store["records"];
  readonly record: PaymentRecord;
  readonly options: SettleOptions;
}

interface SeriesQuestion {
  readonly synced: Synced;
  readonly name: string;
  readonly hasCollided: boolean;
  readonly positions: Process["positions"];
}

export type Evidence = ReturnType<typeof createEvidence>;

export function createEvidence(values: ValueTable) {
  const answerKey = values.memoize(({ synced, payment, blocks, query }: KeyQuestion) =>
    new KeyEvidence(ACCOUNT, new SyncedLedger(synced), payment, blocks).verdict(query),
  );

  /** Also returns every revision that the settler read or wrote, in order. */
  const settle = values.memoize(async ({ synced, records: before, record, options }: SettleQuestion) => {
    const records = { ...before };
    const revisions: PaymentRecord[] = [];
    const journal: SettlerJournal = {
      open: new Map(),
      async find(id) {
        const found = findPayment(records, id);
        if (found !== undefined) revisions.push(found);
        return found;
      },
      async apply(target, event) {
        const changed = applyEvent(records, target, event);
        records[changed.id] = changed;
        revisions.push(changed);
        return changed;
      },
    };
    const examineKey: ExamineKey = ({ id, terms, keyImage, cancels }, blocks, query) =>
      answerKey({ synced, payment: { id, terms, keyImage, cancels }, blocks: [...blocks], query });
    const sync = { saveIfQuick: async () => {} };
    const settler = new Settler(ACCOUNT, new SyncedLedger(synced), journal, sync, examineKey);
    return values.share({ ...(await settler.settle(record, options)), revisions });
  });

  const findSeriesLock = values.memoize(async (question: SeriesQuestion) => {
    const positions = new Map(question.positions);
    const locks = new SeriesLocks(ACCOUNT, new SyncedLedger(question.synced), positions);
    return values.share({ lock: await locks.findFree(question.name, question.hasCollided), positions });
  });

  const build = values.memoize((spec: TransactionSpec) => values.share(buildTransaction(spec)));

  const readKey = values.memoize(({ synced, key }: { readonly synced: Synced; readonly key: string }) =>
    KeyEvidence.readState(ACCOUNT, new SyncedLedger(synced), key),
  );

  return { settle, readKey, findSeriesLock, build };
}

/** Returns a payment's record after an event, like `Journal.apply`. Throws the same errors. */
export function applyEvent(records: Store["records"], payment: Target, event: PaymentEvent): PaymentRecord {
  const target = typeof payment === "string" ? { id: payment } : payment;
  const stored = records[target.id];
  const record =
    "terms" in target
      ? resolveRecord(stored, target, 0n)
      : (findPayment(records, target.id) ?? rejectUnknownPayment());
  return transition(record, event, target);
}

/** Returns a stored payment, like `Journal.find`. */
export function findPayment(records: Store["records"], id: string): PaymentRecord | undefined {
  return records[id]?.state.kind === "new" ? undefined : records[id];
}

export function rejectUnknownPayment(): never {
  throw new SdkError("UnknownPayment", "no payment is stored under this id");
}
