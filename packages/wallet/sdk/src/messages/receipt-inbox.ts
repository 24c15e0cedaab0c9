/**
 * An output is `received` in at most one message, and only in a message from its sender. The store records the first
 * message for each sender and output, so another contact's copy cannot displace it. The store cannot know which messages
 * were shown before it existed, so outputs that predate its first sync are never `received`.
 */
import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex, concat, equalBytes, readU64le, u64le, utf8 } from "@mobilecoin-ts/crypto";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { Amount, BlockIndex } from "@mobilecoin-ts/transaction";
import { paymentRequestIdOf } from "../account/activity.ts";
import { SdkError } from "../error.ts";
import { readContact } from "../payments/contacts.ts";
import type { PaymentContext } from "../payments/context.ts";
import { findReceiptOutput, readReceipt } from "../payments/receipts.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { isPaidBy } from "./sender.ts";

/** The record kind for the network's block count at the store's first sync. */
const FIRST_SYNC = "first sync";
/** The record kind for the id of the first message in which a sender presented an output. */
const RECEIPT_MESSAGE = "receipt message";

/** A receipt that a contact has sent in a message. */
export interface ReceiptMessage {
  /** The receipt's `text` or `bytes`. It is untrusted input. */
  readonly receipt: string | Uint8Array;
  /** The address that the app has stored for the message's author. Never read it from the message itself. */
  readonly from: PublicAddress | string;
  /** A unique id that stays the same after a reload. The app or its server must assign it, and not the contact. */
  readonly messageId: string;
}

/** The result of `acceptReceipt`. It has an amount only if the ledger shows that the contact paid it. */
export type ReceiptMessageStatus =
  | {
      /**
       * `received` is new money. `earlier` arrived before this store first synced, for example before a restore, so
       * another message may already have announced it.
       */
      readonly state: "received" | "earlier";
      /** The amount of the output in the ledger. */
      readonly amount: Amount;
      /** The index of the block that contains the payment. */
      readonly blockIndex: BlockIndex;
      /** The block's timestamp in Unix seconds, if known. */
      readonly time: bigint | undefined;
      /** The payment request id in the memo, if any. Use `checkRequest` to check that the request was paid in full. */
      readonly paymentRequestId?: bigint;
    }
  /** The wallet has not found the output. Either state can still change, as in `ReceiptStatus`. */
  | { readonly state: "pending" | "expired" }
  /** Another message from this contact has a receipt for the same output. */
  | { readonly state: "repeated" }
  | {
      readonly state: "invalid";
      /** `sender` means that the output has no valid memo from this contact. `ReceiptStatus` explains the other reasons. */
      readonly why: "encoding" | "confirmation" | "amount" | "sender";
    };

export class ReceiptInbox {
  readonly #context: PaymentContext;
  readonly #records: WalletRecords;
  readonly #isRescan: boolean;
  /** Records concurrent messages in the order of the calls. */
  readonly #queue = new TaskQueue();
  #firstSync: bigint | undefined;
  #loading: Promise<bigint> | undefined;

  constructor(context: PaymentContext, records: WalletRecords, isRescan: boolean) {
    this.#context = context;
    this.#records = records;
    this.#isRescan = isRescan;
  }

  /** Stores the block count if this was the store's first sync. Call it after a successful sync. It never throws. */
  async recordSync(): Promise<void> {
    // A store failure must not fail the sync. The next sync retries, and `accept` reports the error.
    if (this.#firstSync === undefined) await this.#storeFirstSync().catch(() => {});
  }

  /** Implements `OpenWallet.acceptReceipt`. */
  async accept({ receipt, from, messageId }: ReceiptMessage): Promise<ReceiptMessageStatus> {
    if (typeof messageId !== "string" || messageId === "")
      throw new SdkError(
        "InvalidPayment",
        "expected messageId to be a non-empty string that is unique to the message",
      );
    const { account, source } = this.#context;
    const sender = readContact(from, "`from`");
    const claim = readReceipt(account, receipt);
    if ("why" in claim) return { state: "invalid", why: claim.why };
    const [isFirst, firstSync] = await Promise.all([
      this.#recordMessage(sender, claim.receipt.publicKey, messageId),
      this.#firstSync ?? this.#loadFirstSync(),
    ]);
    const found = await findReceiptOutput(source, claim);
    if (found.state === "invalid") return found;
    if (found.state !== "received") return isFirst ? found : { state: "repeated" };
    if (!isPaidBy(account, found.output, sender)) return { state: "invalid", why: "sender" };
    if (!isFirst) return { state: "repeated" };
    const { amount, blockIndex, receivedAt, memo } = found.output;
    return {
      state: blockIndex < firstSync ? "earlier" : "received",
      amount: { value: amount.value, tokenId: amount.tokenId },
      blockIndex,
      time: receivedAt,
      ...paymentRequestIdOf(memo),
    };
  }

  /** Returns whether this message is the first in which the sender has presented the output. */
  #recordMessage(sender: PublicAddress, publicKey: Uint8Array, messageId: string): Promise<boolean> {
    const id = bytesToHex(concat(shortAddressHash(sender), publicKey));
    // JSON escapes lone surrogates, which UTF-8 would map to the same bytes.
    const message = utf8(JSON.stringify(messageId));
    return this.#queue.run(async () =>
      equalBytes(await this.#storeOnce(RECEIPT_MESSAGE, id, message), message),
    );
  }

  /** Returns the block count of the first sync. If the store has never synced, concurrent calls share one sync. */
  #loadFirstSync(): Promise<bigint> {
    this.#loading ??= this.#records
      .get(FIRST_SYNC, "")
      .then((stored) =>
        stored ? readU64le(stored) : this.#context.sync().then(() => this.#storeFirstSync()),
      )
      .finally(() => {
        this.#loading = undefined;
      });
    return this.#loading;
  }

  async #storeFirstSync(): Promise<bigint> {
    const { known } = this.#context.source.heights;
    const stored = readU64le(await this.#storeOnce(FIRST_SYNC, "", u64le(known)));
    // A rescan can move the store to a shorter ledger, such as a devnet that was reset.
    const isOutdated = this.#isRescan && known < stored;
    if (isOutdated) await this.#records.update(FIRST_SYNC, "", () => u64le(known));
    this.#firstSync = isOutdated ? known : stored;
    return this.#firstSync;
  }

  /** Stores a record unless it exists, and returns its content. */
  async #storeOnce(kind: string, id: string, content: Uint8Array): Promise<Uint8Array> {
    const stored = await this.#records.get(kind, id);
    return stored ?? (await this.#records.update(kind, id, (current) => current ?? content)) ?? content;
  }
}
