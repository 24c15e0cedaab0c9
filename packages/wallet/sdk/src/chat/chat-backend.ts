import { hexToBytes } from "@mobilecoin-ts/crypto";
import type { UnverifiedTxOut } from "../account/outputs/wallet-tx-out.ts";
import type { PaymentContext } from "../payments/context.ts";
import { readSyncedKey } from "../payments/evidence/synced-key.ts";
import { listLocks } from "../payments/model/lock.ts";
import { isPaidBy } from "../payments/sender.ts";
import { preventProxy } from "../prevent-proxy.ts";
import { requireSpendKey } from "../signing/account-keys.ts";
import type { WalletRecords } from "../store/wallet-records.ts";
import { listDraftKeys } from "./draft-records.ts";
import { Drafts } from "./drafts.ts";
import { LedgerLog } from "./ledger-log.ts";
import { MemberRecords } from "./member-records.ts";
import { MessageFormat } from "./message-format.ts";
import type {
  ChatIdentity,
  Draft,
  DraftState,
  KeyedRequest,
  LedgerChanges,
  LogPosition,
  MemberFacts,
  MessageFields,
  MessageInput,
  Payout,
  PayoutState,
  ReadMessage,
} from "./model.ts";
import { Payouts } from "./payouts.ts";

interface Parts {
  readonly format: MessageFormat;
  readonly drafts: Drafts;
  readonly payouts: Payouts;
  readonly log: LedgerLog;
}

/**
 * @internal The part of a chat that needs the account's keys or its store, and therefore runs with the wallet. Only a payout's
 * methods use the network. Each method is safe to repeat, so a restarted engine needs no state from the one before it. Each
 * one throws `SpendKeyNeeded` if the wallet is view-only.
 */
export class ChatBackend {
  readonly #context: PaymentContext;
  readonly #records: WalletRecords;
  readonly #members: MemberRecords;
  readonly #readOutputs: () => AsyncIterable<UnverifiedTxOut>;
  readonly #trustsFogByDefault: boolean;
  #created: Parts | undefined;

  constructor(
    context: PaymentContext,
    records: WalletRecords,
    readOutputs: () => AsyncIterable<UnverifiedTxOut>,
    trustsFogByDefault: boolean,
  ) {
    preventProxy(this, "ChatBackend");
    this.#context = context;
    this.#records = records;
    this.#members = new MemberRecords(records);
    this.#readOutputs = readOutputs;
    this.#trustsFogByDefault = trustsFogByDefault;
  }

  get #parts(): Parts {
    if (this.#created !== undefined) return this.#created;
    const format = new MessageFormat(requireSpendKey(this.#context.account));
    const drafts = new Drafts(this.#context, this.#records, format);
    const payouts = new Payouts(this.#context, this.#records);
    this.#created = { format, drafts, payouts, log: new LedgerLog(this.#context, this.#readOutputs) };
    return this.#created;
  }

  /** Checks messages, and records the facts that `readMember` returns. */
  async readMessages(
    identity: ChatIdentity,
    inputs: readonly MessageInput[],
  ): Promise<readonly ReadMessage[]> {
    const messages = inputs.map((input) => this.#parts.format.read(identity, input));
    await this.#members.add(identity, messages);
    return messages;
  }

  async readMember(identity: ChatIdentity, member: string): Promise<MemberFacts> {
    return this.#members.find(identity, member);
  }

  async writeMessage(identity: ChatIdentity, fields: MessageFields): Promise<string> {
    return this.#parts.format.write(identity, fields);
  }

  async identifyRequest(
    identity: ChatIdentity,
    key: string,
    to: string,
    code: string,
  ): Promise<KeyedRequest> {
    return this.#parts.format.identifyRequest(identity, key, to, code);
  }

  /** Returns the log's changes, and whether they rely on Fog although the app has not passed `verifyBlocks: false`. */
  async readLedger(
    previous: LogPosition | undefined,
  ): Promise<LedgerChanges & { readonly trustsFogByDefault: boolean }> {
    return { ...(await this.#parts.log.read(previous)), trustsFogByDefault: this.#trustsFogByDefault };
  }

  /** Returns whether the owner of an address paid each output, or undefined if the log has started another epoch. */
  async verifySender(
    epoch: string,
    code: string,
    ids: readonly string[],
  ): Promise<readonly boolean[] | undefined> {
    const { format, log } = this.#parts;
    const sender = format.decodeAddress(code)?.address;
    const keys = ids.map((id) => hexToBytes(id));
    const outputs = await this.#context.source.outputs.load(keys);
    if (log.epoch !== epoch) return undefined;
    return keys.map((key) => {
      const output = outputs.received(key);
      return sender !== undefined && output !== undefined && isPaidBy(this.#context.account, output, sender);
    });
  }

  /** Returns whether the synced outputs contain a cancellation of an idempotency key, or undefined if they do not decide yet. */
  async isCancelled(key: string): Promise<boolean | undefined> {
    const { account, pipeline } = this.#context;
    // Most keys are unused. A cancelled key has its first lock, which is much cheaper to look up than the key's state.
    const [firstLock] = listLocks(account, key);
    if ((await pipeline.ledger.findOwn(firstLock!)) === undefined) return false;
    const state = await readSyncedKey(account, pipeline.ledger, key);
    return state === "contested" ? undefined : state === "cancelled";
  }

  async listDrafts(identity: ChatIdentity): Promise<readonly string[]> {
    return listDraftKeys(this.#records, identity);
  }

  async readDraft(identity: ChatIdentity, key: string): Promise<DraftState | undefined> {
    return this.#parts.drafts.read(identity, key);
  }

  async saveDraft(identity: ChatIdentity, draft: Draft): Promise<boolean> {
    return this.#parts.drafts.save(identity, draft);
  }

  async checkPayout(identity: ChatIdentity, payout: Payout): Promise<PayoutState> {
    return this.#parts.payouts.check(identity, payout);
  }

  async requireNoFormerCall(identity: ChatIdentity, payout: Payout): Promise<void> {
    return this.#parts.payouts.requireNoFormerCall(identity, payout);
  }

  async redirectPayout(identity: ChatIdentity, payout: Payout): Promise<PayoutState> {
    return this.#parts.payouts.redirect(identity, payout);
  }

  async removeDraft(identity: ChatIdentity, key: string, revision: string): Promise<void> {
    return this.#parts.drafts.remove(identity, key, revision);
  }
}
