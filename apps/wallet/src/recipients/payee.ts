import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { PageWallet, ReadCode } from "@mobilecoin-ts/sdk/worker";
import { BURN_ADDRESS_HASH, BURN_CODE } from "../codes/burn-address.ts";
import { codesIn, dropUnrelatedLinks, hasOtherCode, keepLinkTerms, listCodeLike } from "../codes/codes-in.ts";
import { readOfferText } from "../codes/offer-text.ts";
import { sanitizeText } from "../codes/untrusted-text.ts";
import type { Contact } from "../vault/records/contact-records.ts";
import { hostOf } from "./servers.ts";

/** A recipient, and the payment they requested, if any. */
export interface Payee {
  /** The address or payment request to pass to the wallet. */
  readonly code: string;
  /** The address alone, as a printable code. */
  readonly address: string;
  /** The short address hash in hex, which identifies contacts. */
  readonly addressHash: string;
  /** Whether this is the burn address. */
  readonly isBurn: boolean;
  /** The recipient's Fog report server, if any. It learns that someone is about to send a payment. */
  readonly fogHost: string | undefined;
  readonly asked: RequestedPayment | undefined;
}

/** The contents of a payment request. */
interface RequestedPayment {
  /** The request id to include in the payment's memo, or undefined if the request has none. */
  readonly id: bigint | undefined;
  /** The amount in smallest units, or undefined if the sender chooses it. */
  readonly amount: bigint | undefined;
  readonly tokenId: bigint;
  readonly note: string;
}

/** Returns whether a payment's amount and token are those that the payee requested. */
export function isRequestedAmount({ asked }: Payee, amount: bigint | undefined, tokenId: bigint): boolean {
  return amount !== undefined && asked?.amount === amount && asked.tokenId === tokenId;
}

/** Returns the only token in which a payee can be paid, or undefined if the sender may choose it. */
export function findRequiredToken({ asked }: Payee): bigint | undefined {
  // Token 0 is also the encoding of no token, so only an amount makes it binding.
  return asked?.tokenId === 0n && asked.amount === undefined ? undefined : asked?.tokenId;
}

/** The burn address. Funds sent to it can never be spent. */
export const BURN: Payee = {
  ...{ code: BURN_CODE, address: BURN_CODE, addressHash: BURN_ADDRESS_HASH, isBurn: true },
  ...{ fogHost: undefined, asked: undefined },
};

/** The interpretation of the text in the recipient field. */
export type Understood =
  | { readonly kind: "nothing" }
  /** The contacts matching the name. The list may be empty. */
  | { readonly kind: "people"; readonly people: readonly Contact[] }
  | { readonly kind: "payee"; readonly payee: Payee }
  | { readonly kind: "gift"; readonly code: string }
  | { readonly kind: "offer"; readonly bytes: Uint8Array }
  | { readonly kind: "problem"; readonly problem: CodeProblem };

export type CodeProblem =
  /** The code is mistyped or incomplete. */
  | "mistyped"
  /** The text has more than one code, and only the user knows which one they mean. */
  | "several"
  | "newer"
  | "otherCurrency"
  /** The text looks like a recovery phrase, which gives full access to an account. */
  | "phrase";

/** Matches code-like text that is too long to be a name such as McDonald. */
const NEAR_MISS = /^(?=.*\d).{16}|^.{40}/;

/** Matches an Ethereum, Bitcoin or Litecoin address. */
const OTHER_CURRENCY = /^(?:0x[0-9a-f]{40}|(?:bc1|ltc1)[0-9a-z]{25,60}|[13][0-9a-z]{32,33})$/i;

/** Matches an address as screens abbreviate it. */
const SHORTENED = /\b[0-9a-z]{4,}\s?(?:…|\.{3})\s?[0-9a-z]{4}/i;

const MIN_PHRASE_WORDS = 12;

type CodeReader = Pick<PageWallet, "readCode" | "encodePrintable">;

/** Interprets the text in the recipient field. @throws SdkError if the wallet's worker does not respond */
export async function understand(
  text: string,
  wallet: CodeReader,
  people: readonly Contact[],
): Promise<Understood> {
  const plain = text.trim();
  if (plain === "") return { kind: "nothing" };
  for (const code of codesIn(plain)) {
    const content = await readIfCode(wallet, code);
    if (content === undefined) continue;
    if (hasOtherCode(plain, code)) return problem("several");
    if (content.kind === "gift") return { kind: "gift", code };
    if (content.kind === "unknown") return { kind: "problem", problem: "newer" };
    return { kind: "payee", payee: await payeeOf(wallet, keepLinkTerms(code, plain), content) };
  }
  const bytes = await readOfferText(plain);
  if (bytes !== undefined) return { kind: "offer", bytes };

  if (await containsPhrase(plain)) return problem("phrase");
  const pieces = listCodeLike(dropUnrelatedLinks(plain));
  const parts = pieces.filter((piece) => NEAR_MISS.test(piece));
  if (parts.length === 1 && OTHER_CURRENCY.test(parts[0]!)) return problem("otherCurrency");
  if (parts.length > 0 || (pieces.length > 0 && SHORTENED.test(plain))) return problem("mistyped");
  return { kind: "people", people: contactsNamed(plain, people) };
}

/** Returns whether a text seems to contain a recovery phrase. Only a text with enough words loads the word list. */
async function containsPhrase(text: string): Promise<boolean> {
  if ((text.match(/\p{L}+/gu)?.length ?? 0) < MIN_PHRASE_WORDS) return false;
  const { resemblesPhrase } = await import("@mobilecoin-ts/account/internal/phrase");
  return resemblesPhrase(text);
}

function problem(reason: CodeProblem): Understood {
  return { kind: "problem", problem: reason };
}

/** Returns the contacts whose name has a word starting with each word of `text`, ignoring accents. */
export function contactsNamed<Named extends Pick<Contact, "name">>(
  text: string,
  people: readonly Named[],
): readonly Named[] {
  const wanted = wordsOf(text);
  return people.filter(({ name }) => {
    const words = wordsOf(name);
    return wanted.every((start) => words.some((word) => word.startsWith(start)));
  });
}

/** Returns the words of a name, without case or accents. */
export function wordsOf(text: string): readonly string[] {
  const plain = text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return plain.split(/[^\p{L}\p{N}]+/u).filter((word) => word !== "");
}

/** Parses a code, or returns undefined if it is invalid. @throws SdkError if the wallet's worker does not respond */
async function readIfCode(wallet: CodeReader, code: string): Promise<ReadCode | undefined> {
  try {
    return await wallet.readCode(code);
  } catch (error) {
    if (error instanceof Error && (error.name === "AccountError" || error.name === "WireError"))
      return undefined;
    throw error;
  }
}

async function payeeOf(
  wallet: CodeReader,
  code: string,
  content: Extract<ReadCode, { readonly addressHash: Uint8Array }>,
): Promise<Payee> {
  const { addressHash } = content;
  const request = content.kind === "paymentRequest" ? content.request : undefined;
  const address = content.kind === "paymentRequest" ? content.request.address : content.address;
  const hash = bytesToHex(addressHash);
  return {
    ...{ code, addressHash: hash, isBurn: hash === BURN_ADDRESS_HASH },
    address: await wallet.encodePrintable({ kind: "publicAddress", address }),
    fogHost: hostOf(address.fogReportUrl),
    asked: request && {
      // For both fields, 0 means unspecified.
      ...{ id: request.paymentId || undefined, amount: request.value || undefined },
      ...{ tokenId: request.tokenId, note: sanitizeText(request.memo) },
    },
  };
}
