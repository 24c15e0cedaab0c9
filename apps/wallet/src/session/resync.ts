/**
 * After a chain is replaced or reverted, an account continues with a new SDK store. The old journal is never opened
 * again, so none of its payments can be resent. The vault keeps a list of them for the user.
 *
 * A devnet's wallet resyncs automatically, and any other asks first. A lagging server does not count as a revert, so
 * outside a devnet, a revert is detected only once the chain has regained its earlier length. On the main network, the
 * wallet checks only for a replaced chain, when it is unlocked.
 */
import { list, struct, text, u64 } from "@mobilecoin-ts/documents";
import { type PageWallet, SdkError } from "@mobilecoin-ts/sdk/worker";
import type { AccountRecord } from "../vault/records/account-record.ts";
import { moment, type VaultData, VaultRecord } from "../vault/records/vault-record.ts";
import type { SyncStatus } from "./session.ts";

/** A payment that was confirmed or could still be confirmed when its account was resynced. */
interface ArchivedPayment {
  readonly id: string;
  readonly createdAt: Date;
  readonly amount: bigint;
  readonly tokenId: bigint;
  /** The recipients' addresses, as printable codes. */
  readonly to: readonly string[];
}

export const archiveShape = list(
  struct<ArchivedPayment>({
    id: ["id", text],
    createdAt: ["created_at", moment],
    amount: ["amount", u64],
    tokenId: ["token_id", u64],
    to: ["to", list(text)],
  }),
);

/** Returns whether the wallet cannot sync because the network no longer has the blocks that it synced before. */
export function isChainChanged(status: SyncStatus): boolean {
  if (status.state !== "offline") return false;
  const { error } = status;
  if (!(error instanceof SdkError && error.is("StoredState"))) return false;
  return error.data.reason === "reverted" || error.data.reason === "otherLedger";
}

/** Opens the payments from before an account's resyncs, oldest first. `name` identifies the account and its network. */
export function openPaymentArchive(
  vault: VaultData,
  name: string,
): Promise<VaultRecord<readonly ArchivedPayment[]>> {
  return VaultRecord.open(vault, `archive ${name}`, archiveShape, []);
}

/** Copies a wallet's payments to the archive. It can be repeated. Throws the vault's and the store's errors. */
export async function archivePayments(vault: VaultData, name: string, wallet: PageWallet): Promise<void> {
  const found: ArchivedPayment[] = [];
  let page = await wallet.payments({ after: 0 });
  while (page.payments.length > 0) {
    for (const { id, createdAt, amount, tokenId, recipients, outcome } of page.payments) {
      if (outcome === "unpaid" || amount === 0n) continue;
      const to = await Promise.all(
        recipients.map((address) => wallet.encodePrintable({ kind: "publicAddress", address })),
      );
      found.push({ id, createdAt, amount, tokenId, to });
    }
    page = await wallet.payments({ after: page.cursor });
  }

  const archive = await openPaymentArchive(vault, name);
  await archive.change((known) => [
    ...new Map([...known, ...found].map((one) => [`${one.id} ${+one.createdAt}`, one])).values(),
  ]);
}

/** Returns the record for the next store, without the fields that refer to the old blocks or the old journal. */
export function startNextStore(record: AccountRecord): AccountRecord {
  return {
    ...record,
    resyncCount: (record.resyncCount ?? 0n) + 1n,
    alertsFrom: undefined,
    warned: [],
    checked: undefined,
    journal: undefined,
    dismissed: [],
    canceled: [],
  };
}
