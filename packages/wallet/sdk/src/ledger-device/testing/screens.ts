/** The text of the app's screens. It shares no code with the signer's prediction of them. */

import { encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { formatDecimal } from "@mobilecoin-ts/documents/internal";
import type { Amount } from "@mobilecoin-ts/transaction";
import type { Screen } from "./firmware.ts";

export const APP_VERSION = "0.16.1";

export const MENU: readonly Screen[] = [
  ["MobileCoin", "is ready"],
  ["Address"],
  ["Version", APP_VERSION],
  ["Settings"],
  ["Exit"],
];

export const SETTINGS: readonly Screen[] = [
  "None",
  "MobileCoin MainNet",
  "MobileCoin TestNet",
  "Signal MainNet",
  "Signal TestNet",
].map((name) => ["Fog ID", name]);

export const SYNC_REQUEST: readonly Screen[] = [
  ["Sync Wallet?", "Allow the connected", "application to retrieve", "account balances"],
  ["Approve Sync"],
  ["Reject Sync"],
];

/** An output or input of a summary. */
export interface SummaryItem extends Amount {
  readonly kind: "Send" | "Receive" | "Swap" | "change" | "input" | "offer" | "fee";
  readonly address?: PublicAddress | undefined;
}

/** A page of a prompt. The app crashes on a page without `lines`. Both buttons open the pages in `details`. */
export interface Page {
  readonly lines: Screen | undefined;
  readonly details?: readonly Screen[];
}

export function renderAddress(address: PublicAddress): readonly Screen[] {
  return split(print(address), 64).map((page, i, all) => [title("Address", i, all), ...split(page, 16)]);
}

export function renderBlindReview(message: Uint8Array): readonly Page[] {
  return frameReview([
    { lines: ["No summary available,", "please verify the", "transaction hash"] },
    { lines: ["Transaction hash:", shorten(bytesToHex(message))] },
  ]);
}

export function renderReview(items: readonly SummaryItem[]): readonly Page[] {
  const select = (...kinds: SummaryItem["kind"][]) => items.filter(({ kind }) => kinds.includes(kind));
  const offered = select("offer").map(({ tokenId }) => tokenId);
  const outputs = addUp(select("Send", "Receive", "Swap"))
    .filter(({ kind, tokenId }) => kind !== "Swap" || !offered.includes(tokenId))
    .map(({ kind, address, ...amount }, i, all) => ({
      lines: [title(kind, i, all), formatValue(amount), ...(address ? [shorten(print(address))] : [])],
      details: address ? renderAddress(address) : [],
    }));
  const totals = addUp(
    select("change", "input").map(({ kind, tokenId, value }) => ({
      kind: "input",
      tokenId,
      value: kind === "change" ? -value : value,
    })),
  );
  return frameReview([
    ...(outputs.length > 0 ? outputs : [{ lines: undefined }]),
    ...select("fee").map((fee) => ({ lines: ["Fee", formatValue(fee)] })),
    ...totals.map((total, i) => ({ lines: [title("Total", i, totals), formatValue(total)] })),
  ]);
}

function frameReview(pages: readonly Page[]): readonly Page[] {
  return [
    { lines: ["Transaction", "Request"] },
    ...pages,
    { lines: ["Approve Transaction?"] },
    { lines: ["Reject Transaction?"] },
  ];
}

function addUp(items: readonly SummaryItem[]): SummaryItem[] {
  const sums = new Map<string, SummaryItem>();
  for (const item of items) {
    const key = `${item.kind} ${item.tokenId} ${item.address && print(item.address)}`;
    sums.set(key, { ...item, value: item.value + (sums.get(key)?.value ?? 0n) });
  }
  return [...sums.values()];
}

function formatValue({ value, tokenId }: Amount): string {
  const [decimals, unit] = tokenId === 0n ? [12, "MOB"] : tokenId === 1n ? [6, "eUSD"] : [0, `(${tokenId})`];
  const number = formatDecimal(value, { decimals });
  const text = `${number.length > 14 ? `${number.slice(0, 14)}..` : number} ${unit}`;
  return text.length > 20 ? "ENCODE_ERR" : text;
}

const print = (address: PublicAddress) => encodePrintable({ kind: "publicAddress", address });
const shorten = (text: string) => `${text.slice(0, 8)}...${text.slice(-8)}`;
const title = (name: string, index: number, all: readonly unknown[]) =>
  `${name}  (${index + 1}/${all.length})`;
const split = (text: string, size: number) =>
  Array.from({ length: Math.ceil(text.length / size) }, (_, i) => text.slice(i * size, (i + 1) * size));
