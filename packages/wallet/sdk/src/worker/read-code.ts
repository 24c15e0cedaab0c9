import {
  type PaymentRequest,
  type PublicAddress,
  readPrintable,
  shortAddressHash,
} from "@mobilecoin-ts/account";

/** The parts of a printable code that a page needs. The secrets in gift codes stay in the worker. */
export type ReadCode =
  /** `addressHash` is the 16-byte short address hash by which memos identify an address. */
  | { readonly kind: "publicAddress"; readonly address: PublicAddress; readonly addressHash: Uint8Array }
  | {
      readonly kind: "paymentRequest";
      /** The address to pay, with the requested amount, note and id. */
      readonly request: PaymentRequest;
      readonly addressHash: Uint8Array;
    }
  /** A gift code or a legacy transfer code. Use `gifts.inspect` to get its amount. */
  | { readonly kind: "gift" }
  /** An empty code, or one that a newer version created. */
  | { readonly kind: "unknown" };

/** Decodes a printable code. Throws the same errors as `readPrintable`. */
export function readCode(text: string): ReadCode {
  const content = readPrintable(text);
  switch (content.kind) {
    case "publicAddress":
      return { ...content, addressHash: shortAddressHash(content.address) };
    case "paymentRequest":
      return { ...content, addressHash: shortAddressHash(content.request.address) };
    case "transferPayload":
    case "txOutGiftCode":
      return { kind: "gift" };
    case "unknown":
      return content;
  }
}
