import {
  burnAddress,
  CHANGE_SUBADDRESS,
  encodePrintable,
  GIFT_CODE_SUBADDRESS,
} from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { formatTokenAmount } from "@mobilecoin-ts/sdk";
import type { Amount, ReviewedOutput, TxPrefix } from "@mobilecoin-ts/transaction";
import { tableLines } from "../../../terminal/terminal.ts";

/** Returns the lines that show where a transaction's money goes. The total is last, so that it is always next to the prompt. */
export function describeSignRequest(outputs: readonly ReviewedOutput[], prefix: TxPrefix): string[] {
  const fee = { value: prefix.fee, tokenId: prefix.feeTokenId };
  const outgoing = outputs.filter(({ kind }) => kind !== "own");
  // Skip zero-value outputs to the sender's own account, which wallets add for bookkeeping.
  const retained = outputs.filter(({ kind, amount }) => kind === "own" && amount.value > 0n);
  const rows = [
    ...[...outgoing, ...retained].map((output) => [
      output.kind === "own" ? "Keep" : "Send",
      `${format(output.amount)} ${destination(output)}`,
    ]),
    ["Fee", format(fee)],
    ["Expires", `at block ${prefix.tombstoneBlock}`],
    [
      "Total",
      `${totals([...outgoing.map(({ amount }) => amount), fee])
        .map(format)
        .join(" and ")} leaves this account`,
    ],
  ];
  const warning = outgoing.some(({ kind }) => kind === "undisclosed")
    ? [
        "Warning: the request does not prove who receives the money. Sign it only if you trust the wallet that created it.",
      ]
    : [];
  const unusual = retained.flatMap((output) =>
    output.kind === "own" && output.isUnusual
      ? [
          `Warning: ${format(output.amount)} goes to subaddress ${output.subaddress} of this account, which wallets do not scan by default. Sign only if you use this subaddress: you may not find the funds without its index.`,
        ]
      : [],
  );
  return [...tableLines(rows), ...warning, ...unusual];
}

function destination(output: ReviewedOutput): string {
  if (output.kind === "undisclosed") return "to an UNKNOWN recipient";
  if (output.kind === "address") {
    const { address, redemption } = output;
    const isBurn = equalBytes(address.spendPublicKey, burnAddress().spendPublicKey);
    const memo = redemption === undefined ? "" : ` with redemption memo ${bytesToHex(redemption)}`;
    return `to ${encodePrintable({ kind: "publicAddress", address })}${isBurn ? " (BURN address)" : ""}${memo}`;
  }
  if (output.subaddress === CHANGE_SUBADDRESS) return "as change";
  return output.subaddress === GIFT_CODE_SUBADDRESS
    ? "at the gift code subaddress"
    : `at subaddress ${output.subaddress}`;
}

function totals(amounts: readonly Amount[]): Amount[] {
  const sums = new Map<bigint, bigint>();
  for (const { value, tokenId } of amounts) sums.set(tokenId, (sums.get(tokenId) ?? 0n) + value);
  return [...sums].map(([tokenId, value]) => ({ tokenId, value }));
}

function format({ value, tokenId }: Amount): string {
  return formatTokenAmount(value, tokenId);
}
