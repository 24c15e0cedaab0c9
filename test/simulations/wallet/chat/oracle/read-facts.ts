/** Reads the ledger with all users' keys, and the messages as the reference specifies them. Uses no SDK or chat code. */
import { CHANGE_SUBADDRESS, encodePrintable, readPrintable } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  decryptMemo,
  keyImageOf,
  keyImagesOf,
  parseMemo,
  receiptCodec,
  recoverOnetimePrivateKey,
} from "@mobilecoin-ts/transaction";
import { fingerprintOf, openOutput } from "../../oracle/read-ledger.ts";
import type { Block } from "../../world/ledger.ts";
import { CHAT_ACCOUNTS, type ChatAccount } from "../../world/parties.ts";
import type { ChatRecord, Message } from "./record.ts";

/** An output that one account has paid to another. */
export interface Transfer {
  readonly id: string;
  /** The owner of the transaction's inputs. It follows from the key images, and not from a memo. */
  readonly payer: ChatAccount;
  readonly payee: ChatAccount;
  readonly value: bigint;
  readonly tokenId: bigint;
  readonly requestId: bigint | undefined;
  readonly blockIndex: bigint;
  readonly fingerprint: string;
}

/** A well-formed message whose address its author has proved, or the server has reported. */
export interface Statement {
  readonly id: string;
  readonly author: string;
  readonly kind: unknown;
  readonly time: number;
  readonly from: ChatAccount;
  readonly isSigned: boolean;
  readonly to: unknown;
  readonly toAccount: ChatAccount | undefined;
  /** The times of the requester's and the payer's address messages that a request relies on. */
  readonly addressTime: unknown;
  readonly toAddressTime: unknown;
  /** The output in a payment's receipt. */
  readonly output: string | undefined;
  /** The request that the message is, declines or withdraws. */
  readonly request: { readonly id: bigint; readonly value: bigint } | undefined;
  /** Whether a chat of the author wrote exactly this text. */
  readonly isOriginal: boolean;
}

/** An account that the messages connect with a member. */
export interface Claim {
  readonly member: string;
  readonly account: ChatAccount;
  readonly isProven: boolean;
}

const ACCOUNTS_BY_CODE = new Map<unknown, ChatAccount>(
  CHAT_ACCOUNTS.flatMap((account) =>
    [account.keys, account.fogKeys].map(({ defaultSubaddress: address }) => [
      encodePrintable({ kind: "publicAddress", address }),
      account,
    ]),
  ),
);

export function parseFields(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? { ...value } : undefined;
  } catch {
    // The text has been truncated.
    return undefined;
  }
}

export class Facts {
  readonly record: ChatRecord;
  readonly transfers: readonly Transfer[];
  /** The number of transactions that pay no other account, and have more inputs than a cancellation needs. */
  readonly mergeCount: number;
  readonly #statements = new Map<Message, Statement | undefined>();

  constructor(record: ChatRecord, blocks: readonly Block[]) {
    this.record = record;
    this.transfers = readTransfers(blocks);
    const paying = new Set(this.transfers.map(({ fingerprint }) => fingerprint));
    this.mergeCount = blocks
      .flatMap(({ transactions }) => transactions)
      .filter(({ prefix }) => prefix.inputs.length > 2 && !paying.has(fingerprintOf(prefix))).length;
  }

  findTransfer(id: string): Transfer | undefined {
    return this.transfers.find((transfer) => transfer.id === id);
  }

  /** Returns whether any device of a user has had an account's keys, whatever the messages claim. */
  hasKeys(user: string | undefined, account: ChatAccount): boolean {
    return this.record.origins.some((origin) => origin.user === user && origin.account === account);
  }

  listStatements(messages: readonly Message[]): Statement[] {
    return messages.flatMap((message) => {
      if (!this.#statements.has(message)) this.#statements.set(message, this.#read(message));
      return this.#statements.get(message) ?? [];
    });
  }

  /** Returns the members' accounts that `user` can know: from their messages, and from the user's messages to them. */
  listClaims(user: string, messages: readonly Message[]): Claim[] {
    return this.listStatements(messages).flatMap(({ author, from, isSigned, to, toAccount }) => {
      const own = { member: author, account: from, isProven: isSigned };
      const isAddressed = author === user && typeof to === "string" && toAccount !== undefined;
      return isAddressed ? [own, { member: to, account: toAccount, isProven: false }] : own;
    });
  }

  /** Returns a member's latest address messages. There are several if their times are equal. */
  listLatestAddresses(member: string, messages: readonly Message[]): Statement[] {
    const addresses = this.listStatements(messages).filter(
      ({ kind, author }) => kind === "address" && author === member,
    );
    const latest = Math.max(...addresses.map(({ time }) => time));
    return addresses.filter(({ time }) => time === latest);
  }

  /** Returns the messages that a store has read in any room: certainly before a tick, or possibly before it. */
  listSeen(store: string, tick: number, certainty: "certainly" | "possibly"): Message[] {
    const reads = this.record.reads.filter(
      (read) => read.store === store && (certainty === "certainly" ? read.endedAt : read.startedAt) < tick,
    );
    return [...new Set(reads.flatMap(({ messages }) => messages))];
  }

  /** No simulated user forges a signature, so a proof is valid only if the author's chat wrote it for this address. */
  #read({ id, author, text, address: reported }: Message): Statement | undefined {
    const { kind, time, fromAddress, proof, to, toAddress, content, addressTime, toAddressTime } =
      parseFields(text) ?? {};
    const from = ACCOUNTS_BY_CODE.get(fromAddress);
    if (from === undefined || typeof time !== "number" || to === author) return undefined;
    const originals = this.record.originals.filter(
      ({ user, account }) => user === author && account === from,
    );
    const isSigned = proof !== undefined;
    const isAuthentic = isSigned
      ? originals.some((original) => parseFields(original.text)?.proof === proof)
      : reported === fromAddress;
    if (!isAuthentic || time < 0) return undefined;

    const isOriginal = originals.some((original) => original.text === text);
    const toAccount = ACCOUNTS_BY_CODE.get(toAddress);
    const common = {
      id,
      author,
      kind,
      time,
      from,
      isSigned,
      to,
      toAccount,
      addressTime,
      toAddressTime,
      isOriginal,
      output: undefined,
      request: undefined,
    };
    if (typeof content !== "string") return common;
    if (kind === "payment") {
      const receipt = receiptCodec.decode(new Uint8Array(Buffer.from(content, "base64")), { form: "wire" });
      return { ...common, output: bytesToHex(receipt.publicKey) };
    }
    const code = readPrintable(content);
    if (code?.kind !== "paymentRequest") return undefined;
    const { address, paymentId, value } = code.request;
    const requester = ACCOUNTS_BY_CODE.get(encodePrintable({ kind: "publicAddress", address }));
    return kind === "request" && requester !== from
      ? undefined
      : { ...common, request: { id: paymentId, value } };
  }
}

function readTransfers(blocks: readonly Block[]): Transfer[] {
  const owners = new Map<string, ChatAccount>();
  const transfers: Transfer[] = [];
  for (const { index: blockIndex, outputs, transactions } of blocks) {
    for (const txOut of outputs) {
      const opened = openOutput(txOut);
      const payee = CHAT_ACCOUNTS.find(
        ({ main, change }) => opened?.holder === main || opened?.holder === change,
      );
      if (opened === undefined || payee === undefined) continue;
      const { holder, sharedSecret, value, tokenId } = opened;
      const spendKey = payee.keys.subaddressSpendPrivateKey(holder === payee.main ? 0n : CHANGE_SUBADDRESS);
      owners.set(bytesToHex(keyImageOf(recoverOnetimePrivateKey(sharedSecret, spendKey))), payee);

      const tx = transactions.find(({ prefix }) => prefix.outputs.includes(txOut));
      if (tx === undefined) continue;
      const [payer] = keyImagesOf(tx.signature).map((keyImage) => owners.get(bytesToHex(keyImage)));
      if (payer === undefined) throw new Error(`block ${blockIndex} spends an output that no user owns`);
      if (payer === payee) continue;
      const memo = txOut.eMemo && parseMemo(decryptMemo(txOut.eMemo, sharedSecret));
      const requestId = memo && "paymentRequestId" in memo ? memo.paymentRequestId : undefined;
      const id = bytesToHex(txOut.publicKey);
      transfers.push({
        id,
        payer,
        payee,
        value,
        tokenId,
        requestId,
        blockIndex,
        fingerprint: fingerprintOf(tx.prefix),
      });
    }
  }
  return transfers;
}

export function describeTransfer({ payer, payee, value, blockIndex }: Transfer): string {
  return `${value} from ${payer.name} to ${payee.name} in block ${blockIndex}`;
}

/** Returns whether either side has chosen another wallet since a request was written, even if it has returned since. */
export function isReplaced(statements: readonly Statement[], request: Statement): boolean {
  const hasLeft = (user: unknown, account: ChatAccount | undefined, since: unknown) =>
    account !== undefined &&
    typeof since === "number" &&
    statements.some(
      ({ kind, author, from, time }) =>
        kind === "address" && author === user && from !== account && time > since,
    );
  return (
    hasLeft(request.author, request.from, request.addressTime) ||
    hasLeft(request.to, request.toAccount, request.toAddressTime)
  );
}

/** Returns whether the payer has declined a request, or its requester has withdrawn it. */
export function hasEnded(
  statements: readonly Statement[],
  requestId: bigint | undefined,
  requester: string,
  payer: string | undefined,
): boolean {
  return statements.some(
    ({ kind, author, request }) =>
      request?.id === requestId &&
      ((kind === "withdraw" && author === requester) || (kind === "decline" && author === payer)),
  );
}
