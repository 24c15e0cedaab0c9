import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type ActivityEntry, activityOf, formatTokenAmount } from "@mobilecoin-ts/sdk";
import type { CommandContext } from "../../core/command-context.ts";
import type { WalletOptions } from "../../options/wallet-options.ts";
import { printJson, printLine, printTable } from "../../terminal/terminal.ts";
import type { StoredSubaddress } from "../../wallet/subaddress-store.ts";
import { resolveScope } from "../../wallet/wallet-scope.ts";
import { contactsOf, withWallet } from "../../wallet/wallet-session.ts";

/** Implements `mobilecoin activity`. */
export async function showActivity(
  context: CommandContext,
  account: string,
  options: WalletOptions,
): Promise<void> {
  const scope = await resolveScope(context, options);
  await withWallet(scope, { account, ...options }, async ({ wallet, account: { key } }) => {
    const { outputs, unverified } = wallet.snapshot;
    // The wallet may have only the view key, which cannot authenticate senders.
    const entries = activityOf(key, outputs, contactsOf(scope.accounts), unverified);
    if (options.json) return printJson(context.terminal, entries.map(toJson));
    if (entries.length === 0) return printLine(context.terminal, "no payments sent or received");
    const subaddresses = scope.accounts.subaddressesOf(account).list();
    printTable(
      context.terminal,
      entries.map((entry) => toRow(entry, subaddresses)),
    );
  });
}

function toRow(entry: ActivityEntry, subaddresses: readonly StoredSubaddress[]): string[] {
  const time =
    entry.time === undefined ? "" : new Date(Number(entry.time) * 1000).toISOString().replace(".000Z", "Z");
  const amount = formatTokenAmount(entry.amount, entry.tokenId);
  const [direction, counterparty, detail] =
    entry.kind === "received"
      ? [
          "received",
          `from ${nameOf(entry, "sender")}`,
          describeSubaddress(entry.subaddressIndex, subaddresses),
        ]
      : ["paid", recipientsOf(entry), feeOf(entry)];
  return [`block ${entry.blockIndex}`, time, direction, amount, counterparty, detail];
}

function recipientsOf(entry: ActivityEntry & { readonly kind: "sent" }): string {
  if (entry.recipients === 0) return "to self: merged outputs";
  const others = entry.recipients > 1 ? ` and ${entry.recipients - 1} more` : "";
  return `to ${nameOf(entry, "recipient")}${others}`;
}

/**
 * Formats the fee of a sent payment. The fee is unknown if the payment came from a wallet that does not write memos.
 */
function feeOf({ fee, tokenId }: ActivityEntry & { readonly kind: "sent" }): string {
  return fee === 0n ? "fee included" : `fee ${formatTokenAmount(fee, tokenId)}`;
}

function nameOf({ counterparty }: ActivityEntry, role: "sender" | "recipient"): string {
  if (counterparty === undefined) return `an unknown ${role}`;
  return counterparty.contact ?? `address ${bytesToHex(counterparty.addressHash)}`;
}

/** Describes the subaddress that received a payment, unless it is the default one. */
function describeSubaddress(index: bigint | undefined, subaddresses: readonly StoredSubaddress[]): string {
  if (index === undefined || index === 0n) return "";
  return `at subaddress ${subaddresses.find((stored) => stored.index === index)?.name ?? index}`;
}

function toJson(entry: ActivityEntry): object {
  const { counterparty, ...rest } = entry;
  return {
    ...rest,
    counterparty:
      counterparty === undefined
        ? null
        : { addressHash: bytesToHex(counterparty.addressHash), contact: counterparty.contact ?? null },
  };
}
