/** Migrates the two payment records that release 0.2 stored in the vault, next to the SDK's journal. */
import { list, optional, readJson, type Shape, struct, text, u64 } from "@mobilecoin-ts/documents";
import { CodedError } from "@mobilecoin-ts/runtime";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { BURN_CODE } from "../codes/burn-address.ts";
import { redemptionMemo } from "../codes/redemption.ts";
import type { HistoryEntry, Notes, PagePayment } from "../session/session.ts";
import type { AccountRecord } from "../vault/records/account-record.ts";
import type { VaultRecord } from "../vault/records/vault-record.ts";
import type { Vault } from "../vault/vault.ts";

interface SentPayment {
  readonly id: string;
  readonly tokenId: bigint;
  readonly blockIndex: bigint | undefined;
}

type ConfirmedPayment = Readonly<
  Record<"id" | "code" | "note" | "redemption", string> & Record<"tokenId" | "amount" | "maxFee", bigint>
>;

/** The payments that the device sent, and the block from which the list is complete. */
const sentShape = struct<{ readonly since: bigint | undefined; readonly payments: readonly SentPayment[] }>({
  since: ["since", optional(u64)],
  payments: [
    "payments",
    list(
      struct<SentPayment>({
        id: ["id", text],
        tokenId: ["token_id", u64],
        blockIndex: ["block_index", optional(u64)],
      }),
    ),
  ],
});

/** The payments that the user confirmed without seeing their outcome. */
const confirmedShape = list(
  struct<ConfirmedPayment>({
    id: ["id", text],
    code: ["code", text],
    tokenId: ["token_id", u64],
    amount: ["amount", u64],
    maxFee: ["max_fee", u64],
    note: ["note", text],
    redemption: ["redemption", text],
  }),
);

interface Migration {
  readonly vault: Pick<Vault, "read" | "write">;
  /** The name that identifies the account and its network. */
  readonly name: string;
  readonly wallet: PageWallet;
  readonly record: VaultRecord<AccountRecord>;
  readonly notes: Notes;
  /** Returns the whole synced history, newest first. */
  readonly readHistory: () => Promise<readonly HistoryEntry[]>;
  readonly journal: Iterable<PagePayment>;
  /** Whether the journal is new, as after restoring a backup. It then lacks the payments that the records list. */
  readonly isNewStore: boolean;
}

/** Migrates and deletes both records. It sends nothing, and can be repeated after a failure. */
export async function migratePayments(migration: Migration): Promise<void> {
  const { vault, name, wallet, record, notes, readHistory, journal, isNewStore } = migration;
  const read = async <T>(kind: string, shape: Shape<T>) => {
    const stored = await vault.read(kind);
    return typeof stored === "string" ? readJson(stored, shape, { name: kind }) : undefined;
  };
  const sent = await read(`payments ${name}`, sentShape);
  const confirmed = await read(`meant ${name}`, confirmedShape);
  if (sent === undefined && confirmed === undefined) return;

  for (const { id, note } of confirmed ?? []) if (note !== "") await notes.set(id, note);
  const unseen = new Set((confirmed ?? []).map(({ id }) => id));
  const unattributed = (await readHistory())
    .filter(({ kind, paymentId }) => kind === "sent" && paymentId === undefined)
    .reverse();
  let since = isNewStore ? undefined : sent?.since;
  for (const { id, tokenId, blockIndex } of sent?.payments ?? []) {
    if (blockIndex === undefined) unseen.add(id);
    const index = unattributed.findIndex(
      (entry) => entry.blockIndex === blockIndex && entry.tokenId === tokenId,
    );
    const [entry] = index < 0 ? [] : unattributed.splice(index, 1);
    // The journal lacks this payment, so the records came from a backup.
    if (entry !== undefined && since !== undefined && since <= entry.blockIndex)
      since = entry.blockIndex + 1n;
    const note = notes.all.value.get(id);
    if (entry !== undefined && entry.note === undefined && note !== undefined)
      await notes.set(entry.noteKey, note);
  }
  // The user has already seen the older failures. Without `sent`, an interrupted run has dismissed them and deleted it.
  const seen = sent
    ? [...journal].filter(({ id, status }) => status.state === "void" && !unseen.has(id))
    : [];
  await record.change((current) => ({
    ...current,
    alertsFrom: current.alertsFrom ?? since,
    dismissed: [...new Set([...current.dismissed, ...seen.map(({ id }) => id)])],
  }));

  for (const { id, code, tokenId, amount, maxFee, redemption } of confirmed ?? []) {
    if ((await wallet.payment(id)) !== undefined) continue;
    // A prepared payment appears as not sent, and the user decides. Its key prevents paying twice.
    const memos = code === BURN_CODE ? { memos: { redemption: redemptionMemo(redemption) } } : {};
    await wallet
      .prepare({ to: code, amount, tokenId }, { idempotencyKey: id, maxFee, ...memos })
      .catch((error: unknown) => {
        // Drop a payment that can no longer be built, for example because the funds are gone.
        if (!(error instanceof CodedError) || error.retryable) throw error;
      });
  }
  await vault.write(`payments ${name}`, undefined);
  await vault.write(`meant ${name}`, undefined);
}
