import { utf8 } from "@mobilecoin-ts/crypto";
import { withoutBlanks } from "@mobilecoin-ts/documents";
import { parseMobUri, WireError } from "@mobilecoin-ts/wire";
import { withToString } from "./address-text.ts";
import { decodeBase58Check, encodeBase58Check, MAX_PAYLOAD_LENGTH } from "./base58-check.ts";
import { AccountError } from "./error.ts";
import { type PrintableMessage, printableWrapperCodec } from "./printable-codec.ts";
import {
  type PaymentRequest,
  paymentRequestFromApi,
  paymentRequestToApi,
  type TransferPayload,
  type TxOutGiftCode,
  transferPayloadFromApi,
  transferPayloadToApi,
  txOutGiftCodeFromApi,
  txOutGiftCodeToApi,
} from "./printable-content.ts";
import type { PublicAddress } from "./public-address.ts";
import { publicAddressFromApi, publicAddressToApi } from "./public-address-codec.ts";

/**
 * The contents of a printable code.
 *
 * @see 01 section 2.14
 */
export type Printable =
  | {
      readonly kind: "publicAddress";
      /** The address, which `wallet.pay` accepts as `to`. */
      readonly address: PublicAddress;
    }
  | {
      readonly kind: "paymentRequest";
      /** The address to pay, with the requested amount, note and id. */
      readonly request: PaymentRequest;
    }
  | {
      readonly kind: "transferPayload";
      /** A legacy transfer code. Anyone who has it can claim its funds. */
      readonly payload: TransferPayload;
    }
  | {
      readonly kind: "txOutGiftCode";
      /** The secrets of a gift. Anyone who has them can claim it. */
      readonly giftCode: TxOutGiftCode;
    }
  /** An empty code, or a kind of code that is newer than this software. */
  | { readonly kind: "unknown" };

/**
 * Encodes an address, payment request, transfer payload or gift code as a printable code.
 *
 * @param content The value to encode, with its `kind`.
 * @returns The base58 code.
 * @throws `AccountError` with the code `Serialization`, for example if a note makes the content longer than about 2,000
 * bytes.
 * @example
 * ```ts
 * import { encodePrintable, type OpenWallet } from "@mobilecoin-ts/client";
 *
 * declare const wallet: OpenWallet;
 *
 * console.log(encodePrintable({ kind: "publicAddress", address: wallet.address }));
 * ```
 */
export function encodePrintable(content: Exclude<Printable, { kind: "unknown" }>): string {
  let excess = 0;
  try {
    const payload = printableWrapperCodec.encode({ wrapper: toMessage(content) }, "wire");
    excess = payload.length - MAX_PAYLOAD_LENGTH;
    return encodeBase58Check(payload);
  } catch (cause) {
    const found = utf8(readNote(content)).length;
    const message =
      excess > 0 && excess <= found
        ? `the note (memo) is too long: this code has room for about ${found - excess} bytes of UTF-8, got ${found}; shorten the note`
        : "the content cannot be encoded as a printable code";
    throw new AccountError("Serialization", message, { cause });
  }
}

function readNote(content: Printable): string {
  if (content.kind === "paymentRequest") return content.request.memo;
  return content.kind === "transferPayload" ? content.payload.memo : "";
}

/**
 * Decodes an exact printable code. For user input, use `readPrintable`. Throws `B58`, `InsufficientBytes`,
 * `ChecksumMismatch` or `Deserialization` if the code is malformed, and `Key` or `TransferPayloadEntropy` if its
 * contents are invalid.
 */
export function decodePrintable(code: string): Printable {
  const payload = decodeBase58Check(code);
  let wrapper: PrintableMessage | undefined;
  try {
    wrapper = printableWrapperCodec.decode(payload, { form: "wire" }).wrapper;
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new AccountError("Deserialization", "the code does not contain a valid printable wrapper", {
      cause,
    });
  }
  return wrapper === undefined ? { kind: "unknown" } : fromMessage(wrapper);
}

/**
 * Decodes a printable code or `mob:` URI from user input.
 *
 * Ignores whitespace, line breaks, invisible characters, and surrounding quotation marks or brackets.
 *
 * @param text The pasted or scanned text.
 * @returns The decoded contents. Check `kind` before you use them.
 * @throws `AccountError` with the code `B58`, `InsufficientBytes`, `ChecksumMismatch` or `Deserialization` if the code
 * or URI is malformed, and `Key` or `TransferPayloadEntropy` if its contents are invalid.
 * @example
 * ```ts
 * import { type OpenWallet, readPrintable } from "@mobilecoin-ts/client";
 *
 * declare const wallet: OpenWallet;
 *
 * const content = readPrintable(await navigator.clipboard.readText());
 * if (content.kind === "publicAddress") await wallet.pay({ to: content.address, amount: "1 MOB" });
 * ```
 */
export function readPrintable(text: string): Printable {
  // Email clients prefix quoted lines with >.
  const bare = trimPunctuation(withoutBlanks(text).replaceAll(">", ""));
  if (bare === "") throw new AccountError("InsufficientBytes", "the code is empty");
  if (!/^mob:/i.test(bare)) return decodePrintable(bare);
  let code: string;
  try {
    code = parseMobUri(bare);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new AccountError("B58", `the mob: URI ${cause.reason}`);
  }
  return decodePrintable(code);
}

/**
 * Returns the recipient's address from an address code or a payment request, or undefined for other kinds of code.
 * Accepts the same input and throws the same errors as `readPrintable`.
 */
export function addressOfPrintable(text: string): PublicAddress | undefined {
  const content = readPrintable(text);
  if (content.kind === "publicAddress") return content.address;
  return content.kind === "paymentRequest" ? content.request.address : undefined;
}

function trimPunctuation(text: string): string {
  const isSign = (character: string | undefined) =>
    character !== undefined && /[^\p{L}\p{N}]/u.test(character);
  let start = 0;
  let end = text.length;
  while (isSign(text[start])) start += 1;
  while (end > start && isSign(text[end - 1])) end -= 1;
  return text.slice(start, end);
}

function toMessage(content: Exclude<Printable, { kind: "unknown" }>): PrintableMessage {
  switch (content.kind) {
    case "publicAddress":
      return { kind: "publicAddress", ...publicAddressToApi(content.address) };
    case "paymentRequest":
      return { kind: "paymentRequest", ...paymentRequestToApi(content.request) };
    case "transferPayload":
      return { kind: "transferPayload", ...transferPayloadToApi(content.payload) };
    case "txOutGiftCode":
      return { kind: "txOutGiftCode", ...txOutGiftCodeToApi(content.giftCode) };
  }
}

function fromMessage(message: PrintableMessage): Printable {
  switch (message.kind) {
    case "publicAddress":
      return { kind: "publicAddress", address: withToString(publicAddressFromApi(message)) };
    case "paymentRequest":
      return { kind: "paymentRequest", request: paymentRequestFromApi(message) };
    case "transferPayload":
      return { kind: "transferPayload", payload: transferPayloadFromApi(message) };
    case "txOutGiftCode":
      return { kind: "txOutGiftCode", giftCode: txOutGiftCodeFromApi(message) };
  }
}
