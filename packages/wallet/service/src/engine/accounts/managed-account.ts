import { AccountKey, FIRST_RESERVED_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Subaddresses } from "@mobilecoin-ts/sdk";
import { type BlockIndex, keyImagesOf, type Tx } from "@mobilecoin-ts/transaction";
import {
  type SyncedTxo,
  txoSyncResponseFile,
  txSignRequestFile,
  txSignResponseFile,
  type UnsyncedTxo,
} from "@mobilecoin-ts/transaction/offline";
import type {
  AccountSecrets,
  AssignedAddress,
  BuiltTransaction,
  Page,
  ServiceAccount,
  ServiceOrder,
  SubmitOptions,
  TokenBalance,
  TransactionLog,
  Txo,
  TxoFilter,
} from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import { builtOutputsOf } from "../logs/log-of-payment.ts";
import type { LogRecord } from "../logs/log-record.ts";
import { required, transactionLogOf } from "../logs/transaction-logs.ts";
import { type AccountKeys, type AccountRecord, keysOf } from "../store/account-record.ts";
import { type AccountContext, AccountWallet } from "./account-wallet.ts";
import { type AssignedAddresses, addressOf } from "./assigned-addresses.ts";
import { listTxos } from "./list-txos.ts";
import { walletOrderOf } from "./order-options.ts";
import { accountIdOf } from "./txo-id.ts";
import { receivedTxo } from "./txo-views.ts";

const U64_LIMIT = 1n << 64n;

export interface ManagedAccountContext extends AccountContext {
  /** The fees of payments, by token id. */
  readonly fees: () => ReadonlyMap<bigint, bigint>;
  /** @throws WalletServiceError `TxoNotFound` */
  readonly publicKeyOf: (txoId: string) => Uint8Array;
  readonly openAddresses: (owner: {
    readonly id: string;
    readonly keys: AccountKeys;
    readonly mainAddress: PublicAddress;
  }) => Promise<AssignedAddresses>;
  /** Stores what has changed of an account. */
  readonly save: (account: ManagedAccount) => Promise<void>;
}

/** An account of the service. */
export class ManagedAccount implements ServiceAccount {
  readonly id: string;
  readonly keys: AccountKeys;
  readonly mainAddress: PublicAddress;
  readonly assigned: AssignedAddresses;
  readonly #context: ManagedAccountContext;
  readonly #turns = new TaskQueue();
  #record: AccountRecord;
  #opened: AccountWallet;

  private constructor(
    record: AccountRecord,
    context: ManagedAccountContext,
    assigned: AssignedAddresses,
    opened: AccountWallet,
  ) {
    this.#record = record;
    this.#context = context;
    this.assigned = assigned;
    this.#opened = opened;
    this.id = opened.owner.id;
    this.keys = opened.owner.keys;
    this.mainAddress = record.mainAddress;
  }

  /** @param nextSubaddressIndex addresses below it count as assigned */
  static async open(
    record: AccountRecord,
    context: ManagedAccountContext,
    nextSubaddressIndex = 0n,
  ): Promise<ManagedAccount> {
    const { mainAddress } = record;
    const owner = { id: accountIdOf(mainAddress), keys: keysOf(record), mainAddress };
    const assigned = await context.openAddresses(owner);
    await assigned.assignBefore(nextSubaddressIndex);
    const opened = await AccountWallet.open(walletOwner(record, owner, assigned), context);
    return new ManagedAccount(record, context, assigned, opened);
  }

  get record(): AccountRecord {
    return this.#record;
  }

  /** Another one after `resync`. */
  get opened(): AccountWallet {
    return this.#opened;
  }

  get name(): string {
    return this.#record.name;
  }

  get kind(): "full" | "viewOnly" {
    return this.keys instanceof AccountKey ? "full" : "viewOnly";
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
    return this.#turns.run(() => this.#readAnew({}));
  }

  get isInStep(): boolean {
    return this.#record.isInStep;
  }

  /** Notes that all blocks are read that there are. */
  async noteInStep(): Promise<void> {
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
    this.#opened.wallet.addressAt(assigned.subaddressIndex);
    return assigned;
  }

  async lookAt(subaddresses: Subaddresses, firstBlockIndex = this.firstBlockIndex): Promise<void> {
    const range = rangeOf(subaddresses);
    await this.#turns.run(async () => {
      const lookedAt = withRange(this.#record.lookedAt, range);
      if (firstBlockIndex < this.firstBlockIndex) return this.#readAnew({ lookedAt, firstBlockIndex });
      this.#opened.wallet.lookAt(subaddresses);
      if (lookedAt !== this.#record.lookedAt) await this.#change({ lookedAt });
    });
  }

  addressAt(subaddressIndex: bigint): PublicAddress {
    if (subaddressIndex < 0n || subaddressIndex >= U64_LIMIT) throw noSubaddress();
    return addressOf(this, subaddressIndex);
  }

  assignedAddress(subaddressIndex: bigint): AssignedAddress {
    return this.assigned.at(subaddressIndex);
  }

  addresses(page?: Page): readonly AssignedAddress[] {
    return this.assigned.list(page);
  }

  balances(): ReadonlyMap<bigint, TokenBalance> {
    return this.#opened.txos.balances(this.#context.fees());
  }

  balancesOf(subaddressIndex: bigint): ReadonlyMap<bigint, TokenBalance> {
    return this.#opened.txos.balances(this.#context.fees(), subaddressIndex);
  }

  txos(filter: TxoFilter = {}): readonly Txo[] {
    return listTxos(this, this.#opened.txos, this.#context.logs, filter);
  }

  async build(order: ServiceOrder): Promise<BuiltTransaction> {
    const { payees, options, idempotencyKey } = await this.#walletOrder(order);
    const { wallet, txos } = this.#opened;
    const log = await this.#opened.logOf(idempotencyKey, order.comment, () =>
      this.kind === "full" ? wallet.prepare(payees, options) : wallet.prepareUnsigned(payees, options),
    );
    const [payment, built] = await Promise.all([
      wallet.payment(idempotencyKey),
      wallet.transaction(idempotencyKey),
    ]);
    if (payment === undefined || built === undefined) {
      throw new WalletServiceError(
        "InvalidArgument",
        "this payment was made elsewhere under the same idempotency key",
      );
    }
    const { inputs } = log;
    return {
      log: transactionLogOf(log),
      tx: "tx" in built ? built.tx : undefined,
      unsigned: "unsigned" in built ? built.unsigned : undefined,
      inputs: inputs.map(({ txoId }) =>
        receivedTxo(this, txos.find(this.#context.publicKeyOf(txoId))!, undefined),
      ),
      ...builtOutputsOf({ ...this.#opened.owner, txos }, payment, await payment.outputs(), built),
    };
  }

  async acceptSigned(logId: string, tx: Tx): Promise<TransactionLog> {
    const { idempotencyKey } = this.#log(logId);
    const { wallet } = this.#opened;
    const payment = await wallet.payment(idempotencyKey);
    const built = await wallet.transaction(idempotencyKey);
    if (payment === undefined || built === undefined || "tx" in built) {
      throw new WalletServiceError("InvalidArgument", "this transaction does not await a signature");
    }
    const { accountId } = txSignRequestFile.parse(await payment.signingRequest());
    const keyImages = keyImagesOf(tx.signature);
    const txos = built.inputs.flatMap((txOutPublicKey, i) => {
      const keyImage = keyImages[i];
      return keyImage === undefined ? [] : [{ txOutPublicKey, keyImage }];
    });
    const signed = { ...tx, feeMapDigest: new Uint8Array(0) };
    const answer = txSignResponseFile.format({ accountId, tx: signed, txos });
    return this.#told(idempotencyKey, undefined, () => wallet.acceptSigned(answer));
  }

  async submit(logId: string, { comment, signal }: SubmitOptions = {}): Promise<TransactionLog> {
    const { idempotencyKey, status } = this.#log(logId);
    if (status === "failed") {
      throw new WalletServiceError(
        "TransactionFailed",
        "this transaction can never be made any more, and its money was not paid: build another",
        { data: { id: logId } },
      );
    }
    const waiting = signal === undefined ? {} : { signal };
    return this.#told(idempotencyKey, comment, (wallet) => wallet.submit(idempotencyKey, waiting));
  }

  async pay(order: ServiceOrder, how: SubmitOptions = {}): Promise<TransactionLog> {
    if (this.kind === "viewOnly") throw viewOnly();
    const { payees, options, idempotencyKey } = await this.#walletOrder(order);
    const waiting = how.signal === undefined ? {} : { signal: how.signal };
    return this.#told(idempotencyKey, how.comment ?? order.comment, (wallet) =>
      wallet.pay(payees, { ...options, ...waiting }),
    );
  }

  async claimGift(code: string): Promise<TransactionLog> {
    if (this.kind === "viewOnly") throw viewOnly();
    return this.#told("", undefined, (wallet) => wallet.gifts.claim(code));
  }

  unsyncedTxos(): readonly UnsyncedTxo[] {
    return [...this.#opened.txos.list({ status: "unverified" })].map((txo) => ({
      txOutPublicKey: txo.found.output.txOut.publicKey,
      subaddress: txo.subaddressIndex ?? 0n,
    }));
  }

  async acceptKeyImages(txos: readonly SyncedTxo[]): Promise<void> {
    const accountId = accountIdOf(this.secrets().viewAccountKey.defaultSubaddress);
    await this.#opened.wallet.acceptKeyImages(
      txoSyncResponseFile.format({ accountId: hexToBytes(accountId), txos }),
    );
  }

  #log(logId: string): LogRecord {
    const log = this.#context.logs.find(logId);
    return required(log?.accountId === this.id ? log : undefined, logId);
  }

  async #told(...making: Parameters<AccountWallet["logOf"]>): Promise<TransactionLog> {
    return transactionLogOf(await this.#opened.logOf(...making));
  }

  /** @throws WalletServiceError `SpendSubaddressRequired`, and as `walletOrderOf` */
  async #walletOrder(order: ServiceOrder) {
    const { spendSubaddress, changeSubaddress, idempotencyKey = bytesToHex(systemRandom(16)) } = order;
    if (this.requiresSpendSubaddress && spendSubaddress === undefined) {
      throw new WalletServiceError(
        "SpendSubaddressRequired",
        "this account pays from one subaddress at a time: say from which, so that the others keep what they hold",
      );
    }
    // Change has to be found again, when the ledger is read anew, too.
    for (const index of [spendSubaddress, changeSubaddress]) {
      const isKnown = index === undefined || index < this.assigned.next || index >= FIRST_RESERVED_SUBADDRESS;
      if (!isKnown) await this.lookAt(index);
    }
    return { ...walletOrderOf(order, idempotencyKey, this.#context.publicKeyOf), idempotencyKey };
  }

  async #change(changes: Partial<AccountRecord>): Promise<void> {
    this.#record = { ...this.#record, ...changes };
    await this.#context.save(this);
  }

  async #readAnew(changes: Partial<AccountRecord>): Promise<void> {
    await this.#opened.close();
    await this.#change({ ...changes, isResyncing: true, isInStep: false });
    const owner = walletOwner(this.#record, this, this.assigned);
    this.#opened = await AccountWallet.open(owner, this.#context, true);
  }
}

function walletOwner(
  { firstBlockIndex, lookedAt }: AccountRecord,
  { id, keys, mainAddress }: Pick<ManagedAccount, "id" | "keys" | "mainAddress">,
  assigned: AssignedAddresses,
) {
  const subaddresses = lookedAt.map(({ first, last }) => ({ from: first, to: last + 1n }));
  return {
    ...{ id, keys, mainAddress, firstBlock: firstBlockIndex },
    subaddresses: [{ from: 0n, to: assigned.next }, ...subaddresses],
  };
}

type Range = AccountRecord["lookedAt"][number];

/** @throws WalletServiceError `InvalidArgument` */
function rangeOf(subaddresses: Subaddresses): Range {
  const { from, to } =
    typeof subaddresses === "bigint" ? { from: subaddresses, to: subaddresses + 1n } : subaddresses;
  if (from < 0n || to > U64_LIMIT || from >= to) throw noSubaddress();
  return { first: from, last: to - 1n };
}

/** The same where they hold the range already; else with it, those that touch it made one. */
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
  return new WalletServiceError("InvalidArgument", "subaddresses have indices from 0 to 2^64-1");
}

function viewOnly(): WalletServiceError {
  return new WalletServiceError(
    "ViewOnly",
    "this account has view keys only: build a transaction, have it signed where the spend key is, and submit it",
  );
}
