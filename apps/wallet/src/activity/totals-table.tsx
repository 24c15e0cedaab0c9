import { Facts } from "@mobilecoin-ts/ui";
import { MaskableMoney } from "../masking/maskable-money.tsx";
import { type HistoryEntry, tokenOf, useSession } from "../session/index.ts";
import { totalsOf } from "./entry-totals.ts";
import { messages } from "./messages.ts";

/** Shows the nonzero totals of a list of entries, for each token. */
export function TotalsTable({ entries }: { readonly entries: readonly HistoryEntry[] }) {
  const { network } = useSession();
  const totals = totalsOf(entries);
  const facts = (["received", "sent", "fees"] as const).map((name) => {
    const amounts = totals
      .filter((total) => total[name] > 0n)
      .map((total) => (
        <div key={total.tokenId}>
          <MaskableMoney value={total[name]} token={tokenOf(network, total.tokenId)} />
        </div>
      ));
    return amounts.length === 0 ? undefined : { name: messages.totals[name], value: amounts };
  });
  return <Facts facts={facts} />;
}
