import { AccountKey, CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Subaddresses } from "@mobilecoin-ts/sdk";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { decryptMemo, validateSenderMemo } from "@mobilecoin-ts/transaction/memos";
import { type SyncedTxo, txoSyncResponseFile, type UnsyncedTxo } from "@mobilecoin-ts/transaction/offline";
import type { AccountSecrets, AssignedAddress, ServiceAccount, TokenBalance, Txo } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import { AccountPayments, type PaymentsContext } from "../payments/account-payments.ts";
import { type AccountKeys, type AccountRecord, keysOf } from "../store/account-record.ts";
import { AccountWallet } from "./account-wallet.ts";
import { AssignedAddresses, addressOf } from "./assigned-addresses.ts";
import { accountIdOf } from "./txo-id.ts";

const U64_LIMIT = 1n << 64n;

/** The maximum number of subaddresses that a Fog wallet accepts in one range. */
const MAX_FOG_RANGE = 1000n;

/** The number of key images that are requested from a device and stored together, so that an interruption loses few. */
const KEY_IMAGE_BATCH = 256;

export interface ManagedAccountContext extends PaymentsContext {
  /** Persists an account's current record. */
  readonly save: (account: ManagedAccount) => Promise<void>;
}

/** An account that the wallet service manages. */
export class ManagedAccount extends AccountPayments implements ServiceAccount {
  readonly id: string;
  readonly keys: AccountKeys;
  readonly mainAddress: PublicAddress;
  readonly assigned: AssignedAddresses;
  readonly #context: ManagedAccountContext;
  readonly #queue = new TaskQueue();
  #record: AccountRecord;
  #opened: AccountWallet;
  /** The key image request in progress. Concurrent callers share it, so that a rejection is not followed by a prompt. */
  #deviceSync: Promise<void> | undefined;
  #keyImageImports = 0;

  private constructor(
    record: AccountRecord,
    context: ManagedAccountContext,
    assigned: AssignedAddresses,
    opened: AccountWallet,
  ) {
    super(context);
    this.#record = record;
    this.#context = context;
    this.assigned = assigned;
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
    const owner = { id: accountIdOf(mainAddress), keys: keysOf(record), mainAddress };
    const assigned = await AssignedAddresses.open(context.connection, context.tables, owner);
    await assigned.assignBefore(nextSubaddressIndex);
    const opened = await AccountWallet.open(walletOwner(record, owner, assigned), context, rescans);
    return new ManagedAccount(record, context, assigned, opened);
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

  get nextBlockIndex(): BlockIndex {
    return this.#opened.blockCount + 0n;
  }

  /**
   * The number of blocks that count as scanned. This normally equals `nextBlockIndex`. For a new account that syncs
   * through Fog, the blocks before the account's first block also count as scanned.
   */
  get scannedBlockCount(): BlockIndex {
    return this.nextBlockIndex === 0n ? this.firstBlockIndex : this.nextBlockIndex;
  }

  get nextSubaddressIndex(): bigint {
    return this.assigned.next;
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
    return this.#queue.run(() => this.#rescan({}));
  }

  get isInStep(): boolean {
    return this.#record.isInStep;
  }

  /** Records that the account has scanned all available blocks. */
  async markCaughtUp(): Promise<void> {
    if (!this.isInStep) await this.#change({ isResyncing: false, isInStep: true });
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

  async assignAddress(comment = ""): Promise<AssignedAddress> {
    const assigned = await this.assigned.assign(comment);
    this.#opened.lookAt(assigned.subaddressIndex);
    await this.#context.writer.flush();
    return assigned;
  }

  async lookAt(subaddresses: Subaddresses, firstBlockIndex = this.firstBlockIndex): Promise<void> {
    const range = rangeOf(subaddresses);
    await this.#queue.run(async () => {
      const lookedAt = withRange(this.#record.lookedAt, range);
      if (firstBlockIndex < this.firstBlockIndex) return this.#rescan({ lookedAt, firstBlockIndex });
      this.#opened.lookAt(subaddresses);
      if (lookedAt !== this.#record.lookedAt) await this.#change({ lookedAt });
      await this.#context.writer.flush();
    });
  }

  isTracked(index: bigint): boolean {
    if (index < this.assigned.next || index === CHANGE_SUBADDRESS) return true;
    return this.#record.lookedAt.some(({ first, last }) => first <= index && index <= last);
  }

  addressAt(subaddressIndex: bigint): PublicAddress {
    if (subaddressIndex < 0n || subaddressIndex >= U64_LIMIT) throw noSubaddress();
    return addressOf(this, subaddressIndex);
  }

  balances(): ReadonlyMap<bigint, TokenBalance> {
    return this.#context.queries.balances(this.id);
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
  }

  async syncWithHardwareWallet(): Promise<void> {
    // A request in progress does not cover the outputs that were found after it started, so another one follows it.
    await this.#deviceSync;
    this.#deviceSync ??= this.#requestKeyImages().finally(() => {
      this.#deviceSync = undefined;
    });
    return this.#deviceSync;
  }

  async #requestKeyImages(): Promise<void> {
    const { viewAccountKey } = this.secrets();
    const txos = this.unsyncedTxos();
    for (let start = 0; start < txos.length; start += KEY_IMAGE_BATCH) {
      const batch = txos.slice(start, start + KEY_IMAGE_BATCH);
      await this.acceptKeyImages(await this.#context.hardwareWallet.keyImages(viewAccountKey, batch));
    }
  }

  async #change(changes: Partial<AccountRecord>): Promise<void> {
    this.#record = { ...this.#record, ...changes };
    await this.#context.save(this);
  }

  async #rescan(changes: Partial<AccountRecord>): Promise<void> {
    await this.#opened.close();
    await this.#change({ ...changes, isResyncing: true, isInStep: false });
    const owner = walletOwner(this.#record, this, this.assigned);
    this.#opened = await AccountWallet.open(owner, this.#context, true);
  }
}

function walletOwner(
  { firstBlockIndex, lookedAt, isImported, isManagedByHardwareWallet }: AccountRecord,
  { id, keys, mainAddress }: Pick<ManagedAccount, "id" | "keys" | "mainAddress">,
  assigned: AssignedAddresses,
) {
  const subaddresses = lookedAt.map(({ first, last }) => ({ from: first, to: last + 1n }));
  return {
    ...{ id, keys, mainAddress, isManagedByHardwareWallet, firstBlock: firstBlockIndex },
    hasUnscannedPast: isImported && firstBlockIndex > 0n,
    subaddresses: [...assignedRanges(mainAddress, assigned.next), ...subaddresses],
  };
}

/**
 * Returns ranges that cover all subaddress indices below `next`. For a Fog account, each range stays within the size
 * limit of a wallet that syncs through Fog.
 */
function assignedRanges({ fogReportUrl }: PublicAddress, next: bigint): readonly Subaddresses[] {
  const size = fogReportUrl === "" ? next : MAX_FOG_RANGE;
  const ranges: Subaddresses[] = [];
  for (let from = 0n; from < next; from += size)
    ranges.push({ from, to: from + size < next ? from + size : next });
  return ranges;
}

type Range = AccountRecord["lookedAt"][number];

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

/**
 * Returns `ranges` with a new range added, merging any ranges that overlap or are adjacent. If the new range is already
 * covered, returns the same `ranges` array.
 */
function withRange(ranges: readonly Range[], { first, last }: Range): readonly Range[] {
  if (ranges.some((range) => range.first <= first && last <= range.last)) return ranges;
  const touches = (range: Range) => range.first <= last + 1n && first <= range.last + 1n;
  const touching = ranges.filter(touches);
  for (const range of touching) {
    if (range.first < first) first = range.first;
    if (range.last > last) last = range.last;
  }
  return [...ranges.filter((range) => !touching.includes(range)), { first, last }];
}

function noSubaddress(): WalletServiceError {
  return new WalletServiceError("InvalidArgument", "a subaddress index must be between 0 and 2^64-1");
}
