import { UserError } from "@mobilecoin-ts/operations";
import { formatTokenAmount } from "@mobilecoin-ts/sdk";
import type { TokenSource } from "@mobilecoin-ts/sdk/internal/values";
import { tableLines } from "../../../terminal/terminal.ts";
import { requireAllowedFee } from "../../../wallet/fee-limit.ts";
import { parseAmountOption, resolveToken } from "../../../wallet/token-option.ts";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import type { PayoutPlan, PlannedRow } from "./plan-payout.ts";
import { formatRows } from "./row-problems.ts";
import type { KeyedRow } from "./run-payments.ts";

export const NOT_SENT = "this command sent no new payment";

/** The cost of one token's rows that are not paid yet, in smallest units. */
export interface TokenTotal {
  readonly tokenId: bigint;
  readonly rows: number;
  readonly amount: bigint;
  /** The highest fee that the command pays for one row. */
  readonly feePerRow: bigint;
  readonly fees: bigint;
  readonly balance: bigint;
}

/** Returns the cost of the remaining rows for each token. @throws SdkError `UnknownToken`, `NodeUnavailable`. */
export async function sumTotals(
  { wallet }: WalletSession,
  { rows }: PayoutPlan,
): Promise<readonly TokenTotal[]> {
  const remaining = rows.filter(({ earlier }) => earlier?.outcome !== "paid");
  const totals: TokenTotal[] = [];
  for (const [tokenId, group] of Map.groupBy(remaining, ({ amount }) => amount.tokenId)) {
    const feePerRow = await wallet.minimumFee(tokenId);
    // A transaction from an earlier command can still be confirmed, with the fee that it was built with.
    const findFee = ({ earlier }: PlannedRow) =>
      (earlier?.attempts ?? []).reduce(
        (highest, { state, fee }) => (state === "open" && fee.value > highest ? fee.value : highest),
        feePerRow,
      );
    const { total, unverified } = wallet.snapshot.balance(tokenId);
    totals.push({
      tokenId,
      rows: group.length,
      amount: group.reduce((sum, { amount }) => sum + amount.value, 0n),
      feePerRow,
      fees: group.reduce((sum, row) => sum + findFee(row), 0n),
      balance: total + unverified,
    });
  }
  return totals;
}

/** Checks the totals against the balances and `--max-fee`. @throws UserError if the payout cannot be completed. */
export function requireAffordable(
  totals: readonly TokenTotal[],
  { maxFee, token }: { readonly maxFee?: string; readonly token?: bigint | string },
  network: TokenSource,
): void {
  const selected = resolveToken(token, network);
  for (const { tokenId, amount, feePerRow, fees, balance } of totals) {
    const format = (value: bigint) => formatTokenAmount(value, tokenId, network);
    const limit = maxFee === undefined ? undefined : parseAmountOption(maxFee, tokenId, selected, network);
    const advice = `allow the fee of each row with --max-fee or retry later, with the same run name; ${NOT_SENT}`;
    requireAllowedFee({ value: feePerRow, tokenId }, limit, network, advice);
    if (amount + fees > balance) {
      throw new UserError(
        `insufficient funds: the remaining rows need ${format(amount + fees)} including fees, but the balance is ${format(balance)}`,
        { advice: `add funds, and repeat the command with the same run name; ${NOT_SENT}` },
      );
    }
  }
}

/** Checks a plan whose warnings no person reads. @throws UserError if it may pay a row whose address was edited. */
export function rejectEditedRows({ rows, unlistedPayments }: PayoutPlan): void {
  const added = rows.filter(
    ({ id, earlier }) => id === undefined && (earlier?.outcome ?? "unpaid") === "unpaid",
  );
  if (added.length > 0 && unlistedPayments > 0) {
    throw new UserError(
      `${formatRows(added.map(({ number }) => number))} may already be paid at another address, because the file has no ids, and a payment of this run matches no row`,
      {
        advice: `restore the rows that were edited or deleted; to pay the new rows anyway, add --allow-repeats; ${NOT_SENT}`,
      },
    );
  }
}

/** Returns the summary that the user confirms, below the rows in `heading`. */
export function describePlan(
  heading: readonly (readonly string[])[],
  { rows, unlistedPayments, repeats }: PayoutPlan,
  totals: readonly TokenTotal[],
  idOption: string | undefined,
  network: TokenSource,
): string {
  const {
    paid = [],
    unknown = [],
    unpaid = [],
  } = Object.groupBy(rows, ({ earlier }) => earlier?.outcome ?? "unpaid");
  const lines = tableLines([
    ...heading,
    ["Already paid", describeRows(paid)],
    ...(unknown.length > 0 ? [["Outcome unknown", describeRows(unknown)]] : []),
    ["New", describeRows(unpaid)],
    ...totals.map(({ tokenId, amount, fees, balance }) => {
      const format = (value: bigint) => formatTokenAmount(value, tokenId, network);
      return [
        "To pay",
        `${format(amount)} + ${format(fees)} in fees = ${format(amount + fees)} (balance: ${format(balance)})`,
      ];
    }),
  ]);
  const isNewRun = unpaid.length === rows.length && unlistedPayments === 0;
  if (isNewRun)
    lines.push(
      "note: the wallet has found no earlier payments of this run; if you are resuming a payout and this is its original run name, continue; another name can pay twice",
    );
  if (unlistedPayments > 0)
    lines.push(
      `warning: ${unlistedPayments} of this run's payments match no row, so rows were deleted or edited`,
    );
  if (unpaid.some(({ id }) => id === undefined))
    lines.push("note: the file has no id column, so a row with an edited address is a new payment");
  // Adding ids to a run that has started would change the keys of its rows.
  if (isNewRun && idOption !== undefined) lines.push(`note: to identify rows by id, add ${idOption}`);
  if (repeats.warnings.size > 0) lines.push(...describeRepeats(repeats));
  return `${lines.join("\n")}\n`;
}

function describeRepeats({ warnings }: PayoutPlan["repeats"]): readonly string[] {
  const groups = new Map<string, Set<KeyedRow>>();
  for (const [row, repeats] of warnings) {
    for (const { blockIndex, paidAt, amount } of repeats) {
      const date = paidAt === undefined ? "an unknown date" : new Date(paidAt).toISOString().slice(0, 10);
      const pending =
        amount?.value === row.amount.value ? "not confirmed yet" : "another amount is not confirmed yet";
      const status = blockIndex === undefined ? pending : `paid on ${date}`;
      groups.set(status, (groups.get(status) ?? new Set<KeyedRow>()).add(row));
    }
  }
  return [
    "warning: the same amounts were recently sent to the same recipients, under another run name or outside a payout",
    ...[...groups].map(([status, rows]) => `  ${status}: ${describeRows([...rows])}`),
    "  this run would pay them again; if you meant to resume a payout, correct --run",
  ];
}

/** Returns a count with row ranges, such as `4 (rows 2-4, 7)`. */
function describeRows(rows: readonly KeyedRow[]): string {
  if (rows.length === 0) return "0";
  return `${rows.length} (${formatRows(rows.map(({ number }) => number))})`;
}
