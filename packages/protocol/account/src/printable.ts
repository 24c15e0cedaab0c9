import { withoutBlanks } from "@mobilecoin-ts/documents";
import { parseMobUri, WireError } from "@mobilecoin-ts/wire";
import { withToString } from "./address-text.ts";
import { decodeBase58Check, encodeBase58Check } from "./base58-check.ts";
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

/** What a printable code can hold (01 section 2.14). */
export type Printable =
  | { readonly kind: "publicAddress"; readonly address: PublicAddress }
  | { readonly kind: "paymentRequest"; readonly request: PaymentRequest }
  | { readonly kind: "transferPayload"; readonly payload: TransferPayload }
  | { readonly kind: "txOutGiftCode"; readonly giftCode: TxOutGiftCode }
  /** A code of a kind made later than this software, or with nothing in it. */
  | { readonly kind: "unknown" };

/** The printable code of an address, request, payload or gift code. Throws `Serialization`. */
export function encodePrintable(content: Exclude<Printable, { kind: "unknown" }>): string {
  try {
    return encodeBase58Check(printableWrapperCodec.encode({ wrapper: toMessage(content) }, "wire"));
  } catch (cause) {
    throw new AccountError("Serialization", "the content does not fit a printable code", { cause });
  }
}

/**
 * Reads a printable code as programs write it; `readPrintable` takes what people give. Throws `B58`,
 * `InsufficientBytes`, `ChecksumMismatch`, `Deserialization`; `Key` and `TransferPayloadEntropy` for content that is no
 * use.
 */
export function decodePrintable(code: string): Printable {
  const payload = decodeBase58Check(code);
  let wrapper: PrintableMessage | undefined;
  try {
    wrapper = printableWrapperCodec.decode(payload, { form: "wire" }).wrapper;
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new AccountError("Deserialization", "the code holds no printable wrapper", { cause });
  }
  return wrapper === undefined ? { kind: "unknown" } : fromMessage(wrapper);
}

/**
 * Reads a printable code as a person gives it: the code or a `mob:` URI of it, with white space, line breaks, invisible
 * characters, and quotation marks or brackets around it. Throws as `decodePrintable`, and `B58` for another URI.
 */
export function readPrintable(text: string): Printable {
  // Mail programs begin quoted lines with >.
  const bare = withoutSignsAround(withoutBlanks(text).replaceAll(">", ""));
  if (bare === "") throw new AccountError("InsufficientBytes", "there is no code here");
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
 * The address in a code that a wallet is asked to pay to: an address, or a payment request with one. Undefined for
 * codes of other kinds; reads and throws as `readPrintable`.
 */
export function addressOfPrintable(text: string): PublicAddress | undefined {
  const content = readPrintable(text);
  if (content.kind === "publicAddress") return content.address;
  return content.kind === "paymentRequest" ? content.request.address : undefined;
}

function withoutSignsAround(text: string): string {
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
