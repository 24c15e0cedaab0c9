import { shortAddressHash } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { isOwn } from "../world/parties.ts";
import type { History, Violation } from "./history.ts";
import { sumOf } from "./intent.ts";
import { describeOutputs, openOutput } from "./read-ledger.ts";

/** Checks that the offline signer's summary correctly shows the amounts that leave the account and their recipients. */
export function* checkSummaries({ summaries }: History): Iterable<Violation> {
  for (const { prefix, report } of summaries) {
    const { fee, feeTokenId: tokenId } = prefix;
    const leaving = prefix.outputs
      .flatMap((txOut) => openOutput(txOut) ?? [])
      .filter(({ holder }) => !isOwn(holder));
    const own = report.balances.filter(({ entity }) => entity.kind === "ourself");
    const showsPayees = [...Map.groupBy(leaving, ({ holder }) => holder)].every(([{ address }, legs]) => {
      const shown = report.balances.filter(
        ({ entity }) =>
          entity.kind === "address" && equalBytes(entity.addressHash, shortAddressHash(address)),
      );
      return sumOf(shown, tokenId) === sumOf(legs, tokenId);
    });
    const loss = -sumOf(own, tokenId);
    if (showsPayees && report.fee.value === fee && loss === sumOf(leaving, tokenId) + fee) continue;
    const message = `the signer showed ${loss} leaving the account for ${describeOutputs(prefix.outputs)}, fee ${fee}`;
    yield { property: "wrongSummary", message };
  }
}
