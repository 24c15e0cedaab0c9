/**
 * Lists what the synced outputs show about payments to and from the account's default address. Within an epoch the list
 * only grows, so a reader pays only for what a block has added. Nothing here uses the network.
 */
import {
  type AccountKey,
  CHANGE_SUBADDRESS,
  DEFAULT_SUBADDRESS,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { hasSenderMemo, paymentRequestIdOf, readChangeMemo, statedPayment } from "../account/memo-reader.ts";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { PaymentContext } from "../payments/context.ts";
import { requireSpendKey } from "../signing/account-keys.ts";
import type { LedgerChanges, LedgerEntry, LogPosition } from "./model.ts";

interface Epoch {
  readonly id: string;
  readonly entries: LedgerEntry[];
  /** The public keys of the outputs that were examined, in hex. */
  readonly seen: Set<string>;
  /** The outputs that have been reported since. Over Fog, some are in blocks that the wallet has not finished syncing. */
  waiting: UnverifiedTxOut[];
  cancellationCount: number;
}

export class LedgerLog {
  readonly #context: PaymentContext;
  readonly #account: AccountKey;
  readonly #ownHash: string;
  readonly #readOutputs: () => AsyncIterable<UnverifiedTxOut>;
  readonly #queue = new TaskQueue();
  #epoch: Epoch | undefined;
  #unwatch: (() => void) | undefined;

  /** @param readOutputs Yields all of the account's outputs, even if its history is paged. */
  constructor(context: PaymentContext, readOutputs: () => AsyncIterable<UnverifiedTxOut>) {
    this.#context = context;
    this.#account = requireSpendKey(context.account);
    this.#ownHash = bytesToHex(shortAddressHash(this.#account.defaultSubaddress));
    this.#readOutputs = readOutputs;
    context.source.outputs.watchRemovals(() => {
      this.#epoch = undefined;
    });
  }

  get epoch(): string | undefined {
    return this.#epoch?.id;
  }

  /** Returns the changes since an earlier result's position. Throws the store's errors. */
  read(previous: LogPosition | undefined): Promise<LedgerChanges> {
    return this.#queue.run(async () => {
      while (this.#epoch === undefined) await this.#startEpoch();
      const epoch = this.#epoch;
      const { blockCount, coverage } = this.#context.source.outputs;
      for (const output of epoch.waiting) if (output.blockIndex < blockCount) this.#addOutput(epoch, output);
      epoch.waiting = epoch.waiting.filter(({ blockIndex }) => blockIndex >= blockCount);
      return {
        position: { epoch: epoch.id, count: epoch.entries.length },
        blockCount,
        hasMissingRecords: coverage.hasMissingRecords === true,
        cancellationCount: epoch.cancellationCount,
        entries: epoch.entries.slice(previous?.epoch === epoch.id ? previous.count : 0),
      };
    });
  }

  async #startEpoch(): Promise<void> {
    const { source, random } = this.#context;
    const epoch: Epoch = {
      id: bytesToHex(random(16)),
      entries: [],
      seen: new Set(),
      waiting: [],
      cancellationCount: 0,
    };
    this.#epoch = epoch;
    this.#unwatch?.();
    this.#unwatch = source.outputs.watch(({ state, output }) => {
      if (state !== "unclaimed") epoch.waiting.push(output);
    });
    try {
      // The watcher's replay omits the spent outputs of a paged history.
      if (source.outputs.history.isPaged)
        for await (const output of this.#readOutputs()) this.#addOutput(epoch, output);
    } catch (error) {
      this.#epoch = undefined;
      throw error;
    }
  }

  #addOutput(epoch: Epoch, output: UnverifiedTxOut): void {
    const { seen, entries } = epoch;
    const { txOut, subaddressIndex, memo, amount, blockIndex, receivedAt: time } = output;
    const id = bytesToHex(txOut.publicKey);
    if (seen.has(id)) return;
    seen.add(id);

    const { tokenId } = amount;
    const common = { blockIndex, time, requestId: paymentRequestIdOf(memo).paymentRequestId };
    if (subaddressIndex === DEFAULT_SUBADDRESS) {
      const sender = memo !== undefined && "senderHash" in memo ? bytesToHex(memo.senderHash) : undefined;
      const isOwnTransfer =
        sender === this.#ownHash && hasSenderMemo(this.#account, output, this.#account.defaultSubaddress);
      entries.push({
        ...common,
        kind: "received",
        id,
        sender,
        isOwnTransfer,
        amount: { value: amount.value, tokenId },
      });
    }

    const stated = statedPayment(readChangeMemo(output));
    if (stated?.recipients !== 1) return;
    // A cancellation pays 0, and its change can go to any subaddress. A forged memo only causes a needless check.
    if (stated.amount === 0n) epoch.cancellationCount++;
    if (subaddressIndex === CHANGE_SUBADDRESS && stated.recipientHash !== undefined) {
      const payee = bytesToHex(stated.recipientHash);
      entries.push({ ...common, kind: "sent", payee, amount: { value: stated.amount, tokenId } });
    }
  }
}
