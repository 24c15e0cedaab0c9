/** Reads and writes the messages of docs/protocol/chat-messages.md. Every message is untrusted, and none makes the reader throw. */

import {
  AccountError,
  type AccountKey,
  addressesEqual,
  encodePrintable,
  type PaymentRequest,
  type Printable,
  type PublicAddress,
  readPrintable,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { RandomBytes } from "@mobilecoin-ts/curve";
import { LruMap } from "@mobilecoin-ts/runtime";
import type { BlockIndex } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import { isOwnAddress } from "../payments/contacts.ts";
import { deriveRequestKey } from "../payments/model/lock.ts";
import { decodeReceipt, readReceipt } from "../payments/receipts.ts";
import { deriveKeyedRequest } from "./keyed-request.ts";
import { MAX_TIME, MAX_USER_LENGTH } from "./limits.ts";
import { type Fields, parseMessage, readPaymentNote, VERSION } from "./message-fields.ts";
import type {
  AddressMessage,
  ChatIdentity,
  Draft,
  KeyedRequest,
  MessageFields,
  MessageInput,
  Party,
  PaymentMessage,
  ReadMessage,
  RequestMessage,
} from "./model.ts";
import { openOwn, sealOwn } from "./own-field.ts";
import { signAddress, verifyAddress } from "./proof.ts";

/** A conversation repeats a few addresses and proofs, and each takes about a millisecond to check. */
const CACHE_SIZE = 1024;

type Envelope = Omit<AddressMessage, "kind">;

interface DecodedAddress {
  readonly address: PublicAddress;
  readonly party: Party;
}

export class MessageFormat {
  readonly #account: AccountKey;
  readonly #code: string;
  readonly #addresses = new LruMap<DecodedAddress>(CACHE_SIZE);
  readonly #verdicts = new LruMap<boolean>(CACHE_SIZE);

  constructor(account: AccountKey) {
    this.#account = account;
    this.#code = encodePrintable({ kind: "publicAddress", address: account.defaultSubaddress });
  }

  /** Returns a signed message. @throws SdkError `InvalidPayment` for a request that its payer would reject. */
  write(identity: ChatIdentity, fields: MessageFields): string {
    if (fields.kind === "request") requireAmount(fields.content);
    return this.#sign(identity, fields);
  }

  /** Returns the id under which a key requests a code's amount from a user. @throws The same error as `write`. */
  identifyRequest(identity: ChatIdentity, key: string, to: string, code: string): KeyedRequest {
    const { value, tokenId } = requireAmount(code);
    return deriveKeyedRequest(this.#account, identity, key, { to, value, tokenId });
  }

  /** Returns the message for a payment that is in the ledger. */
  writePayment(
    identity: ChatIdentity,
    { to, toAddress, amount, note, request, time }: Draft,
    payment: { readonly receipt: string; readonly output: string; readonly blockIndex: BlockIndex },
    random: RandomBytes,
  ): string {
    const { receipt, output, blockIndex } = payment;
    const own = sealOwn(
      this.#account,
      { ...identity, to, toAddress, output },
      { amount, blockIndex },
      random,
    );
    const requestId = request && decodeRequest(request.code)?.paymentId.toString();
    return this.#sign(identity, {
      kind: "payment",
      time,
      to,
      toAddress,
      content: receipt,
      note,
      requestId,
      own,
    });
  }

  #sign(identity: ChatIdentity, { kind, time, ...fields }: Fields): string {
    const proof = signAddress(this.#account, identity, this.#code);
    return JSON.stringify({ mobilecoin: VERSION, kind, time, fromAddress: this.#code, proof, ...fields });
  }

  /** Checks a message for the user `identity`. The result depends only on the message and the account. */
  read(identity: ChatIdentity, input: MessageInput): ReadMessage {
    const { author } = input;
    const invalid = { kind: "unreadable", author, status: "invalid" } as const;
    const parsed = parseMessage(input.text);
    if (typeof parsed === "string") return { ...invalid, status: parsed };
    const { kind, fields } = parsed;

    const sender = this.decodeAddress(fields.fromAddress);
    if (sender === undefined) return invalid;
    const isSigned = fields.proof !== undefined;
    const isAuthentic = isSigned
      ? this.#isProven({ domain: identity.domain, user: author }, sender, fields.proof)
      : this.decodeAddress(input.address)?.party.code === sender.party.code;
    if (!isAuthentic) return invalid;
    // An address without a time comes from the server's profile, which is always current.
    const time = fields.time ?? (isSigned ? undefined : kind === "address" ? MAX_TIME : 0);
    if (!isTime(time)) return invalid;

    const envelope = { author, from: sender.party, isSigned, time };
    if (kind === "address") return { ...envelope, kind };
    if (kind === "decline" || kind === "withdraw") {
      const request = decodeRequest(fields.content);
      return request ? { ...envelope, kind, name: nameRequest(request) } : invalid;
    }
    const { to } = fields;
    if (typeof to !== "string" || to.length > MAX_USER_LENGTH || to === author) return invalid;
    const message =
      kind === "payment"
        ? this.#readPayment(identity, envelope, to, fields)
        : this.#readRequest(identity, { ...envelope, to }, sender.address, fields);
    return message ?? invalid;
  }

  #readPayment(
    identity: ChatIdentity,
    envelope: Envelope,
    to: string,
    fields: Fields,
  ): PaymentMessage | undefined {
    const { content } = fields;
    const note = readPaymentNote(fields);
    const toAddress = this.decodeAddress(fields.toAddress)?.party;
    if (typeof content !== "string" || toAddress === undefined || note === undefined) return undefined;
    const receipt = decodeReceipt(content);
    if (receipt === undefined) return undefined;

    const output = bytesToHex(receipt.publicKey);
    const claim = toAddress.isOwn ? readReceipt(this.#account, content) : undefined;
    const binding = { domain: identity.domain, user: envelope.author, to, toAddress: toAddress.code, output };
    const { requestId } = fields;
    return {
      ...envelope,
      kind: "payment",
      to,
      toAddress,
      note,
      requestId:
        typeof requestId === "string" && /^\d{1,20}$/.test(requestId) ? BigInt(requestId) : undefined,
      output,
      tombstoneBlock: receipt.tombstoneBlock,
      claimed:
        claim && "amount" in claim ? { value: claim.amount.value, tokenId: claim.amount.tokenId } : undefined,
      own: envelope.from.isOwn ? openOwn(this.#account, binding, fields.own) : undefined,
    };
  }

  #readRequest(
    { user }: ChatIdentity,
    envelope: Envelope & Pick<RequestMessage, "to">,
    requester: PublicAddress,
    fields: Fields,
  ): RequestMessage | undefined {
    const request = decodeRequest(fields.content);
    if (request === undefined || request.value === 0n || request.paymentId === 0n) return undefined;
    if (!addressesEqual(request.address, requester)) return undefined;
    const expiresAt = fields.expiresAt ?? undefined;
    if (expiresAt !== undefined && !isTime(expiresAt)) return undefined;
    const addressTime = fields.addressTime ?? envelope.time;
    if (!isTime(addressTime)) return undefined;
    const toAddressTime = fields.toAddressTime ?? undefined;
    if (toAddressTime !== undefined && !isTime(toAddressTime)) return undefined;
    return {
      ...envelope,
      kind: "request",
      toAddress: this.decodeAddress(fields.toAddress)?.party,
      toAddressTime,
      code: encodePrintable({ kind: "paymentRequest", request }),
      name: nameRequest(request),
      requestId: request.paymentId,
      amount: { value: request.value, tokenId: request.tokenId },
      note: request.memo,
      expiresAt,
      addressTime,
      key: envelope.to === user ? deriveRequestKey(this.#account, request) : undefined,
      keyHash: typeof fields.keyHash === "string" ? fields.keyHash : undefined,
    };
  }

  /** Decodes an address's code. Returns undefined if the value is not one. */
  decodeAddress(text: unknown): DecodedAddress | undefined {
    if (typeof text !== "string") return undefined;
    const known = this.#addresses.get(text);
    if (known !== undefined) return known;
    const content = decodeCode(text);
    if (content?.kind !== "publicAddress") return undefined;
    const { address } = content;
    // The identity, whose encoding is zero, has a private key that everyone knows.
    if ([address.viewPublicKey, address.spendPublicKey].some((key) => key.every((byte) => byte === 0)))
      return undefined;
    const code = encodePrintable({ kind: "publicAddress", address });
    const hash = bytesToHex(shortAddressHash(address));
    const party = {
      code,
      hash,
      isOwn: code === this.#code,
      isOwnAccount: isOwnAddress(this.#account, address),
    };
    this.#addresses.set(text, { address, party });
    return { address, party };
  }

  #isProven(author: ChatIdentity, { address, party }: DecodedAddress, proof: unknown): boolean {
    if (typeof proof !== "string") return false;
    const statement = JSON.stringify([author.domain, author.user, party.code, proof]);
    const isValid = this.#verdicts.get(statement) ?? verifyAddress(address, author, party.code, proof);
    this.#verdicts.set(statement, isValid);
    return isValid;
  }
}

function isTime(value: unknown): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}

function decodeCode(text: unknown): Printable | undefined {
  try {
    return typeof text === "string" ? readPrintable(text) : undefined;
  } catch (error) {
    if (error instanceof AccountError) return undefined;
    throw error;
  }
}

function decodeRequest(text: unknown): PaymentRequest | undefined {
  const content = decodeCode(text);
  return content?.kind === "paymentRequest" ? content.request : undefined;
}

function requireAmount(code: string): PaymentRequest {
  const request = decodeRequest(code);
  if (!request?.value) throw new SdkError("InvalidPayment", "a request's amount must be greater than 0");
  return request;
}

function nameRequest({ address, paymentId }: PaymentRequest): string {
  return `${bytesToHex(shortAddressHash(address))} ${paymentId}`;
}
