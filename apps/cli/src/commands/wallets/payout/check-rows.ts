/** Runs the checks of a payment that need no funds for all rows, so that a payout does not stop at a row halfway through. */

import { setImmediate } from "node:timers/promises";
import type { PublicAddress } from "@mobilecoin-ts/account";
import { abortable } from "@mobilecoin-ts/runtime";
import { fogKeysFor, type OpenWallet, SdkError } from "@mobilecoin-ts/sdk";
import { TOMBSTONE_DISTANCE } from "@mobilecoin-ts/sdk/internal";
import type { FogResolver } from "@mobilecoin-ts/transaction";
import type { WalletSession } from "../../../wallet/wallet-session.ts";
import type { PlannedRow } from "./plan-payout.ts";
import { NOT_SENT } from "./review-payout.ts";
import { rejectProblems } from "./row-problems.ts";

type Session = Pick<WalletSession, "access" | "signal"> & {
  readonly wallet: Pick<OpenWallet, "address" | "minimumFee">;
};

type Row = Pick<PlannedRow, "number" | "to" | "amount"> & {
  readonly earlier: Pick<NonNullable<PlannedRow["earlier"]>, "outcome"> | undefined;
};

/**
 * Checks the token and the Fog key of each row that needs a new payment, with one query for each Fog.
 *
 * @throws UserError that names the rows that cannot be paid. SdkError `FogKeyUnavailable` if the account's own Fog fails.
 */
export async function requirePayable(
  { wallet, access, signal }: Session,
  planned: readonly Row[],
): Promise<void> {
  // A paid or pending row already has its transaction, and must not be corrected or deleted.
  const rows = planned.filter(({ earlier }) => (earlier?.outcome ?? "unpaid") === "unpaid");
  if (rows.length === 0) return;
  const state = await access.networkState({ signal });
  const tombstoneBlock = state.blockCount + TOMBSTONE_DISTANCE;
  const byFog = Map.groupBy(
    [wallet.address, ...rows.map(({ to }) => to)],
    ({ fogReportUrl }) => fogReportUrl,
  );
  const fetchKeys = access.fogResolver?.bind(access);
  const queries = new Map<string, Promise<FogResolver>>();
  const createReads = ({ fogReportUrl: url }: PublicAddress) => ({
    networkState: async () => state,
    ...(fetchKeys && {
      fogResolver: () => {
        const query = queries.get(url) ?? fetchKeys(byFog.get(url) ?? [], tombstoneBlock, { signal });
        queries.set(url, query);
        return abortable(query, signal);
      },
    }),
  });
  await fogKeysFor([wallet.address], createReads(wallet.address), state.blockCount, tombstoneBlock);

  const fees = new Map<bigint, Promise<bigint>>();
  const problems: string[] = [];
  const remedies = new Set<string>();
  for (const { number, to, amount } of rows) {
    // Checks can finish without any I/O, so yield to the event loop, which delivers Ctrl-C.
    await setImmediate();
    signal.throwIfAborted();
    try {
      const fee = fees.get(amount.tokenId) ?? wallet.minimumFee(amount.tokenId);
      fees.set(amount.tokenId, fee);
      await fee;
      await fogKeysFor([], createReads(to), state.blockCount, tombstoneBlock, [to]);
    } catch (error) {
      const fault = explainUnpayable(error);
      if (fault === undefined || !(error instanceof Error)) throw error;
      problems.push(`row ${number}: ${fault.problem}: ${error.message}`);
      remedies.add(fault.remedy);
    }
  }
  rejectProblems(problems, [...remedies, NOT_SENT].join("; "));
}

/** Describes an error that a row's token or Fog key causes, and its remedy. Returns undefined for any other error. */
export function explainUnpayable(
  error: unknown,
): { readonly problem: string; readonly remedy: string } | undefined {
  if (!(error instanceof SdkError)) return undefined;
  if (error.code === "UnknownToken")
    return {
      problem: "the token cannot be paid",
      remedy: "correct or delete each row whose token cannot be paid",
    };
  if (error.code !== "FogKeyUnavailable") return undefined;
  if (error.data.reason === "invalidAddress") {
    return {
      problem: "the address can never be paid",
      remedy: "correct or delete each row whose address can never be paid",
    };
  }
  if (error.retryable) {
    return {
      problem: "Fog is unavailable",
      remedy: "wait until Fog is available again, or remove its unpaid rows for now and add them back later",
    };
  }
  return {
    problem: "the Fog key cannot be verified",
    remedy:
      "correct or delete each row whose Fog key cannot be verified, unless that Fog's operator can fix it",
  };
}
