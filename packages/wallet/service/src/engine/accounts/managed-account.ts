import { AccountKey, CHANGE_SUBADDRESS, type FogInfo, type PublicAddress } from "@mobilecoin-ts/account";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Coverage, Subaddresses } from "@mobilecoin-ts/sdk";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { decryptMemo, validateSenderMemo } from "@mobilecoin-ts/transaction/memos";
import { type SyncedTxo, txoSyncResponseFile, type UnsyncedTxo } from "@mobilecoin-ts/transaction/offline";
import type {
  AccountSecrets,
  AssignedAddress,
  InvoiceRecord,
  RecoveryProgress,
  ServiceAccount,
  TokenBalance,
  Txo,
} from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import { type AccountKeys, type AccountRecord, keysOf } from "../../model/records/account-record.ts";
import { findEndTime } from "../../model/records/invoice-record.ts";
import { accountIdOf } from "../../model/txo-id.ts";
import { read } from "../../storage/database/program.ts";
import { MigratedRows } from "../../storage/migrated-rows.ts";
import {
  AssignedAddresses,
  addressOf,
  FIRST_NAMED_INDEX,
  indexRequired,
} from "../indexing/assigned-addresses.ts";
import { findEarliest } from "../ledger/starting-block.ts";
import { AccountPayments, type PaymentsContext } from "../payments/account-payments.ts";
import { AccountWallet } from "../wallet/account-wallet.ts";
import { AccountInvoices } from "./account-invoices.ts";
import {
  namesOtherFog,
  requireNameable,
  requireNextIndex,
  requirePayable,
  requireVisibleToFog,
} from "./admission.ts";
import { NextIndex } from "./next-index.ts";
import { type Range, TrackedSubaddresses, withRange } from "./tracked-subaddresses.ts";

const U64_LIMIT = 1n << 64n;

/** The number of key images that are requested from a device and stored together, so that an interruption loses few. */
const KEY_IMAGE_BATCH = 256;

export interface ManagedAccountContext extends PaymentsContext {
  /** The Fog in the network's description, which may differ from that of a stored account. */
  readonly networkFog: FogInfo | undefined;
  /** Persists an account's current record. */
  readonly save: (account: ManagedAccount) => Promise<void>;
  /** Frees one place in a full account by dropping an ended invoice, if it can. */
  readonly makeRoom: (account: ManagedAccount) => Promise<void>;
}

/** An account that the wallet service manages. */
export class ManagedAccount extends AccountPayments implements ServiceAccount {
  readonly id: string;
  readonly keys: AccountKeys;
  readonly mainAddress: PublicAddress;
  readonly assigned: AssignedAddresses;
  readonly invoices: AccountInvoices;
  readonly nextIndex: NextIndex;
  readonly #tracked: TrackedSubaddresses;
  readonly #context: ManagedAccountContext;
  readonly #queue = new TaskQueue();
  #record: AccountRecord;
  #opened: AccountWallet;
  #reopening: Promise<void> | undefined;
  /** The key image request in progress. Concurrent callers share it, so that a rejection is not followed by a prompt. */
  #deviceSync: Promise<void> | undefined;
  #keyImageImports = 0;

  private constructor(
    record: AccountRecord,
    context: ManagedAccountContext,
    assigned: AssignedAddresses,
    tracked: TrackedSubaddresses,
    opened: AccountWallet,
    invoices: AccountInvoices,
  ) {
    super(context);
    this.#record = record;
    this.#context = context;
    this.assigned = assigned;
    this.invoices = invoices;
    this.nextIndex = new NextIndex(this, context);
    this.#tracked = tracked;
    this.#opened = opened;
    this.id = opened.owner.id;
    this.keys = opened.owner.keys;
    this.mainAddress = record.mainAddress;
  }

  /**
   * Opens an account.
   *
   * @param nextSubaddressIndex Addresses below this index count as assigned.
   * @param rescans Whether to discard any synced state that is stored for the account's keys.
   */
  static async open(
    record: AccountRecord,
    context: ManagedAccountContext,
    nextSubaddressIndex = 0n,
    rescans = false,
  ): Promise<ManagedAccount> {
    const { mainAddress } = record;
    const owner = { id: record.migratedId ?? accountIdOf(mainAddress), keys: keysOf(record), mainAddress };
    const assigned = await AssignedAddresses.open(
      context.connection,
      context.tables,
      owner,
      record.subaddressIndexLimit !== undefined,
    );
    await assigned.assignBefore(nextSubaddressIndex);
    const tracked = new TrackedSubaddresses(
      owner,
      context.ledger,
      assigned.next,
      record.lookedAt,
      assigned.named,
    );
    const invoices = new AccountInvoices(context, owner.keys, tracked);
    await invoices.load();
    const opened = await AccountWallet.open(
      walletOwner(record, { ...owner, assigned }, invoices, context),
      context,
      rescans,
    );
    const account = new ManagedAccount(record, context, assigned, tracked, opened, invoices);
    // The wallet's state and the rows are saved separately, so a crash may have applied a removal to only one of them.
    if (record.isRecovering) opened.markRowsStale();
    account.#resumeRecovery();
    return account;
  }

  get record(): AccountRecord {
    return this.#record;
  }

  /** The account's wallet. `resync` replaces it. */
  get opened(): AccountWallet {
    return this.#opened;
  }

  get name(): string {
    return this.#record.name;
  }

  get kind(): "full" | "viewOnly" {
    return this.keys instanceof AccountKey ? "full" : "viewOnly";
  }

  get isManagedByHardwareWallet(): boolean {
    return this.#record.isManagedByHardwareWallet;
  }

  get keyDerivationVersion(): 1 | 2 {
    return this.#record.rootEntropy === undefined ? 2 : 1;
  }

  get hasFog(): boolean {
    return this.mainAddress.fogReportUrl !== "";
  }

  get requiresSpendSubaddress(): boolean {
    return this.#record.requiresSpendSubaddress;
  }

  get firstBlockIndex(): BlockIndex {
    return this.#record.firstBlockIndex;
  }

  /** The block from which every block is scanned. It differs from `firstBlockIndex` only with verified blocks. */
  get scanStart(): BlockIndex {
    return this.#context.ledger.verifiesBlocks ? this.#opened.scanStart : this.firstBlockIndex;
  }

  get nextBlockIndex(): BlockIndex {
    const { blockCount } = this.#opened;
    if (!this.isResyncing) return blockCount + 0n;
    // Clients take the ledger's height for the end of a rescan, whose last steps follow the last block.
    const { local } = this.#context.heights();
    return findEarliest(blockCount, local > 0n ? local - 1n : 0n);
  }

  /**
   * The number of blocks that count as scanned. This normally equals `nextBlockIndex`. For a new account that syncs
   * through Fog, the blocks before the account's first block also count as scanned.
   */
  get scannedBlockCount(): BlockIndex {
    const { blockCount } = this.#opened;
    return blockCount === 0n ? this.firstBlockIndex : blockCount + 0n;
  }

  get nextSubaddressIndex(): bigint {
    return this.assigned.next;
  }

  get isNextIndexInDoubt(): boolean {
    return this.nextIndex.doubt !== undefined;
  }

  get namedAddresses(): ServiceAccount["namedAddresses"] {
    const limit = this.#record.subaddressIndexLimit;
    const { named, namedEnd } = this.assigned;
    if (limit === undefined) return undefined;
    const coversAll = limit >= namedEnd;
    return { count: named.size, indexLimit: coversAll ? limit : namedEnd };
  }

  get isResyncing(): boolean {
    return this.#record.isResyncing;
  }

  rename(name: string): Promise<void> {
    return this.#change({ name });
  }

  requireSpendSubaddress(requiresSpendSubaddress: boolean): Promise<void> {
    return this.#change({ requiresSpendSubaddress });
  }

  resync(): Promise<void> {
    return this.#queue.run(async () => {
      // A resync is how an operator removes wrong key images, so the migrated ones must not return.
      const { connection, tables } = this.#context;
      await new MigratedRows(tables, this.id).removeKeyImages(connection);
      await this.#rescan({});
    });
  }

  get coverage(): Coverage {
    return this.#opened.wallet.coverage;
  }

  get tracksAllAddresses(): boolean {
    if (this.#tracked.queriesFogView && namesOtherFog(this.keys, this.#context.networkFog)) return false;
    return this.#tracked.isComplete;
  }

  get droppedInvoiceCount(): number {
    return this.invoices.droppedCount;
  }

  get recovery(): RecoveryProgress | undefined {
    if (!this.#record.isRecovering && this.#reopening === undefined && !this.#opened.isScanning)
      return undefined;
    return (
      this.#opened.recoveryProgress ?? {
        scannedBlockCount: this.#opened.owner.firstBlock,
        targetBlockCount: this.#context.heights().network,
      }
    );
  }

  recover(): Promise<void> {
    return this.#queue.run(async () => {
      const { kind } = this.coverage;
      if (this.#record.isRecovering || !this.#context.ledger.isOverFog) return;
      // The change of a payment from the recovered funds would be missed.
      if (kind === "fogOnly" || kind === "recovered") requireVisibleToFog(this);
      await this.#change({ isRecovering: true }).finally(() => this.#resumeRecovery());
    });
  }

  get isInStep(): boolean {
    return this.#record.isInStep;
  }

  /** Records that the account has scanned all available blocks, once a restart would not have to scan them again. */
  async markCaughtUp(): Promise<void> {
    if (this.isInStep) return;
    const opened = this.#opened;
    await opened.save();
    if (!opened.isClosed) await this.#change({ isResyncing: false, isInStep: true });
  }

  secrets(): AccountSecrets {
    const { mnemonic, rootEntropy } = this.#record;
    return {
      name: this.name,
      ...(mnemonic === undefined ? {} : { mnemonic }),
      ...(rootEntropy === undefined ? {} : { rootEntropy }),
      accountKey: this.keys instanceof AccountKey ? this.keys : undefined,
      viewAccountKey: this.keys instanceof AccountKey ? this.keys.viewAccountKey() : this.keys,
    };
  }

  async assignAddress(comment?: string, index?: bigint): Promise<AssignedAddress> {
    requirePayable(this, index ?? this.assigned.next);
    // An idle account does not sync again when the network's height becomes known.
    await this.nextIndex.checkScan();
    const deadline = index === undefined ? await this.nextIndex.awaitScan() : 0;
    if (this.#tracked.room <= 0 && !this.isTracked(index ?? this.assigned.next))
      await this.#context.makeRoom(this);
    const assigned = await this.#queue.run(async () => {
      const assigned = await (index === undefined
        ? this.#assignNext(comment, deadline)
        : this.#assignAt(index, comment));
      this.#opened.lookAt(assigned.subaddressIndex);
      return assigned;
    });
    await this.#context.writer.flush();
    return assigned;
  }

  async setNextSubaddressIndex(next: bigint): Promise<void> {
    await this.#queue.run(async () => {
      const { assigned, isNextIndexInDoubt } = this;
      if (this.namedAddresses !== undefined && !isNextIndexInDoubt) throw indexRequired();
      const end = assigned.named.size > 0 ? assigned.namedEnd : assigned.next;
      // A repeated call must succeed even if clients have assigned more addresses since.
      requireNextIndex(next, isNextIndexInDoubt ? end : 0n);
      await this.#assignBefore(next);
      // The record is stored last, so that the doubt outlasts a crash.
      await this.#change({ subaddressIndexLimit: undefined, ...this.nextIndex.describeStatement() });
      this.nextIndex.noteStatement();
    });
    await this.#context.writer.flush();
  }

  /** Records what a finished sync has shown about the next index. */
  async reviewNextIndex(): Promise<void> {
    await this.nextIndex.checkScan();
    if (!this.nextIndex.hasUnstoredDoubt) return;
    // An assignment in progress tracks its addresses before it stores them.
    await this.#queue.run(async () => {
      if (this.nextIndex.hasUnstoredDoubt) await this.#storeDoubt();
    });
  }

  /**
   * Stores an invoice with `store`, and tracks past and future payments to its subaddress.
   *
   * @throws WalletServiceError `InvalidArgument` if those payments could not be found or spent, or `AccountFull`.
   */
  async trackInvoice(invoice: InvoiceRecord, store: () => Promise<void>): Promise<void> {
    const index = invoice.subaddressIndex;
    await this.#queue.run(async () => {
      requirePayable(this, index);
      if (this.requiresSpendSubaddress) {
        throw new WalletServiceError(
          "InvalidArgument",
          "this account requires a spend subaddress, which must be an assigned address, so it could not spend an invoice's funds: call `set_require_spend_subaddress` to remove the requirement, or use another account",
        );
      }
      if (invoice.amount.tokenId >> 32n > 0n && this.#context.ledger.isOverFog && this.kind === "viewOnly") {
        throw new WalletServiceError(
          "InvalidArgument",
          "over Fog, a view-only account finds payments to invoices only for token ids below 2^32: start the service with `--ledger-db`",
        );
      }
      await this.#tracked.addInvoice([index, findEndTime(invoice)], store);
      this.#opened.lookAt(index);
    });
    await this.#context.writer.flush();
  }

  /** Returns whether the service finds the payments to one of this account's invoices, or did until it was retired. */
  findsPaymentsTo({ subaddressIndex, address, firstBlockIndex, isRetired }: InvoiceRecord): boolean {
    // The account was imported again, and skipped blocks in which the invoice could be paid.
    if (this.scanStart > firstBlockIndex) return false;
    return (
      (isRetired === true || this.invoices.isWatched(subaddressIndex)) && this.#tracked.isVisible(address)
    );
  }

  async lookAt(subaddresses: Subaddresses, firstBlock = this.scanStart): Promise<void> {
    const range = rangeOf(subaddresses);
    await this.#queue.run(async () => {
      this.#tracked.add(range);
      const lookedAt = withRange(this.#record.lookedAt, range);
      const { scanStart } = this;
      const firstBlockIndex = findEarliest(firstBlock, this.firstBlockIndex);
      if (firstBlock < scanStart && !this.#context.ledger.verifiesBlocks)
        return this.#rescan({ firstBlockIndex, lookedAt, startingBlock: firstBlock });

      for (const part of this.#tracked.split([range])) this.#opened.lookAt(part);
      if (firstBlock < scanStart) {
        // A first block before the starting block makes a restart continue the scan.
        await this.#change({ firstBlockIndex, lookedAt, startingBlock: scanStart });
        this.#opened.scanFrom(firstBlock);
      } else if (lookedAt !== this.#record.lookedAt) await this.#change({ lookedAt });
      await this.#context.writer.flush();
    });
  }

  isTracked(index: bigint): boolean {
    return this.assigned.has(index) || index === CHANGE_SUBADDRESS || this.isWatched(index);
  }

  isWatched(index: bigint): boolean {
    return this.#record.lookedAt.some(({ first, last }) => first <= index && index <= last);
  }

  addressAt(subaddressIndex: bigint): PublicAddress {
    if (subaddressIndex < 0n || subaddressIndex >= U64_LIMIT) throw noSubaddress();
    return addressOf(this, subaddressIndex);
  }

  balances(): ReadonlyMap<bigint, TokenBalance> {
    return this.#context.queries.balances(this.id);
  }

  get backupOnlyFunds(): ReadonlyMap<bigint, bigint> {
    return this.#opened.txos.invoiceFunds;
  }

  isSenderOf({ txOut, subaddressIndex, sharedSecret }: Txo, address: PublicAddress): boolean {
    if (!(this.keys instanceof AccountKey)) {
      throw new WalletServiceError(
        "ViewOnly",
        "a sender memo can be checked only with the account's spend key",
      );
    }
    if (subaddressIndex === undefined || sharedSecret === undefined) return false;
    const viewPrivateKey = this.keys.subaddressViewPrivateKey(subaddressIndex);
    return validateSenderMemo(
      decryptMemo(txOut.eMemo, sharedSecret),
      address,
      viewPrivateKey,
      txOut.publicKey,
    );
  }

  unsyncedTxos(): readonly UnsyncedTxo[] {
    return this.#opened.txos.unverified.map((txo) => ({
      txOutPublicKey: txo.txOut.publicKey,
      subaddress: txo.subaddressIndex ?? 0n,
    }));
  }

  /** The number of `acceptKeyImages` calls that have completed. */
  get keyImageImports(): number {
    return this.#keyImageImports;
  }

  async acceptKeyImages(txos: readonly SyncedTxo[], signerAccountId?: Uint8Array): Promise<void> {
    const accountId = accountIdOf(this.secrets().viewAccountKey.defaultSubaddress);
    await this.#opened.wallet.acceptKeyImages(
      txoSyncResponseFile.format({ accountId: hexToBytes(accountId), signerAccountId, txos }),
    );
    this.#keyImageImports++;
    this.#opened.startScan();
  }

  async syncWithHardwareWallet(): Promise<void> {
    // A request in progress does not cover the outputs that were found after it started, so another one follows it.
    await this.#deviceSync;
    this.#deviceSync ??= this.#requestKeyImages().finally(() => {
      this.#deviceSync = undefined;
    });
    return this.#deviceSync;
  }

  async #assignNext(comment: string | undefined, deadline: number): Promise<AssignedAddress> {
    for (;;) {
      const index = this.assigned.next;
      this.nextIndex.requireKnown();
      if (this.namedAddresses !== undefined) throw indexRequired();
      this.#tracked.add({ first: index, last: index });
      if (this.#tracked.queriesFogView) await this.nextIndex.searchFog(index, deadline);

      const isPaid = await this.#isNextPaid();
      this.nextIndex.requireKnown();
      if (!isPaid) return this.assigned.assign(comment ?? "");
      // The operator has stated an index that is too low, and this address belongs to an earlier customer.
      await this.#assignBefore(index + 1n);
    }
  }

  async #isNextPaid(): Promise<boolean> {
    const { assigned, opened } = this;
    if (opened.unassigned.hasOrphaned(assigned.nextSpendPublicKey)) return true;
    const { connection, writer } = this.#context;
    await writer.flush();
    return read(connection, opened.index.outputs.hasPayment(assigned.next));
  }

  async #assignAt(index: bigint, comment: string | undefined): Promise<AssignedAddress> {
    requireNameable(this, index);
    if (this.namedAddresses === undefined && this.assigned.next > FIRST_NAMED_INDEX) {
      // The caller repeats a sequential assignment, so the lost service had also assigned every lower index.
      await this.#assignBefore(index + 1n);
      await this.assigned.takeOver(new Map([[index, comment ?? ""]]));
      return this.assigned.assignAt(index, comment);
    }

    this.#tracked.addNamed(index);
    // The record is stored first, because it determines how the rows are read after a restart.
    if (this.#record.subaddressIndexLimit === undefined)
      await this.#change({
        subaddressIndexLimit: FIRST_NAMED_INDEX,
        hasStoredDoubt: this.isNextIndexInDoubt || this.nextIndex.awaitsScan || undefined,
      });
    return this.assigned.assignAt(index, comment);
  }

  /** Makes a doubt about the next index outlast the payments that caused it, which an assignment or a rescan hides. */
  async #storeDoubt(): Promise<void> {
    if (this.isNextIndexInDoubt && !this.#record.hasStoredDoubt) await this.#change({ hasStoredDoubt: true });
  }

  /** Assigns and tracks the missing addresses below `end`, without comments. */
  async #assignBefore(end: bigint): Promise<void> {
    const range = { first: this.assigned.next, last: end - 1n };
    if (range.first > range.last) return;
    this.#tracked.add(range);
    await this.#storeDoubt();
    // A failed write can leave some of the addresses assigned, so all of them are tracked first.
    for (const part of this.#tracked.split([range])) this.#opened.lookAt(part);
    await this.assigned.assignBefore(end);
  }

  async #requestKeyImages(): Promise<void> {
    const { viewAccountKey } = this.secrets();
    const onDevice = { account: viewAccountKey, accountIndex: this.#record.deviceAccountIndex ?? 0 };
    const txos = this.unsyncedTxos();
    for (let start = 0; start < txos.length; start += KEY_IMAGE_BATCH) {
      const batch = txos.slice(start, start + KEY_IMAGE_BATCH);
      await this.acceptKeyImages(await this.#context.hardwareWallet.keyImages(onDevice, batch));
    }
  }

  async #change(changes: Partial<AccountRecord>): Promise<void> {
    this.#record = { ...this.#record, ...changes };
    await this.#context.save(this);
  }

  async #rescan(changes: Partial<AccountRecord>): Promise<void> {
    this.#opened.requireNotReverted();
    await this.#storeDoubt();
    await this.#opened.close();
    // A rescan discards the outputs that a recovery scan found, so the recovery scan must run again.
    const isRecovering = this.#record.isRecovering || this.coverage.kind === "recovered";
    const startingBlock = findEarliest(this.scanStart, this.#record.startingBlock, changes.startingBlock);
    await this.#change({ ...changes, startingBlock, isRecovering, isResyncing: true, isInStep: false });
    const owner = walletOwner(this.#record, this, this.invoices, this.#context);
    this.#opened = await AccountWallet.open(owner, this.#context, true);
    this.#resumeRecovery();
  }

  #resumeRecovery(): void {
    if (!this.#record.isRecovering) return;
    const opened = this.#opened;
    opened.recover(async () => {
      if (!opened.hasStaleRows) return this.#change({ isRecovering: false });
      // Closing the wallet waits for this callback, so the callback cannot wait for the reopening.
      this.#queue.run(() => this.#reopenAfterRecovery(opened)).catch(this.#context.onFailure);
    });
  }

  async #reopenAfterRecovery(opened: AccountWallet): Promise<void> {
    if (opened.isClosed) return;
    const reopen = async () => {
      await opened.close();
      await this.#context.writer.flush();
      // A restart repeats an interrupted rebuild, and must not repeat the scan.
      await this.#change({ isRecovering: false }).catch(this.#context.onFailure);
      const owner = walletOwner(this.#record, this, this.invoices, this.#context);
      this.#opened = await AccountWallet.open(owner, this.#context);
      this.#context.onActivity(this.id);
    };
    this.#reopening = reopen().catch(this.#context.onFailure);
    await this.#reopening;
    this.#reopening = undefined;
  }

  /** Closes the account's wallet, including one that a recovery is about to open. */
  async closeWallet(): Promise<void> {
    if (this.#reopening !== undefined) await this.#reopening;
    await this.#opened.close();
  }
}

function walletOwner(
  record: AccountRecord,
  { id, keys, mainAddress, assigned }: Pick<ManagedAccount, "id" | "keys" | "mainAddress" | "assigned">,
  invoices: AccountInvoices,
  { ledger }: ManagedAccountContext,
) {
  const { firstBlockIndex, isImported, isManagedByHardwareWallet, deviceAccountIndex = 0 } = record;
  const startingBlock = ledger.verifiesBlocks ? record.startingBlock : undefined;
  const firstBlock = findEarliest(firstBlockIndex, startingBlock);
  const hasUnscannedPast = isImported && firstBlock > 0n;
  const usesFogHistory = ledger.verifiesBlocks && hasUnscannedPast && mainAddress.fogReportUrl !== "";
  return {
    id,
    keys,
    mainAddress,
    isManagedByHardwareWallet,
    deviceAccountIndex,
    firstBlock,
    startingBlock,
    hasUnscannedPast,
    earlierSubaddresses: usesFogHistory ? invoices.tracked.limitToFog().split() : undefined,
    subaddresses: invoices.tracked.split(),
    external: invoices,
    isAssigned: (index: bigint) => assigned.has(index),
    onOpen: (opened: AccountWallet) => invoices.completeHistory(opened),
  };
}

/**
 * Converts a subaddress index or a half-open range of indices to an inclusive range.
 *
 * @throws WalletServiceError `InvalidArgument` if the range is empty or out of bounds.
 */
function rangeOf(subaddresses: Subaddresses): Range {
  const { from, to } =
    typeof subaddresses === "bigint" ? { from: subaddresses, to: subaddresses + 1n } : subaddresses;
  if (from < 0n || to > U64_LIMIT || from >= to) throw noSubaddress();
  return { first: from, last: to - 1n };
}

function noSubaddress(): WalletServiceError {
  return new WalletServiceError("InvalidArgument", "a subaddress index must be between 0 and 2^64-1");
}
