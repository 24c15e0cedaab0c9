import { Money } from "@mobilecoin-ts/ui";
import { labelEntry } from "../../activity/entry-title.ts";
import { listedAmount } from "../../activity/listed-amount.ts";
import { type HistoryEntry, tokenOf, useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";

/** Shows an entry's label and amount. The amount is never masked, because the user opened the entry to see it. */
export function EntryHead({ entry }: { readonly entry: HistoryEntry }) {
  const { network } = useSession();
  const { category, proceeds } = entry;
  return (
    <header class="entry-head">
      <h2 class="entry-label">{labelEntry(entry)}</h2>
      {proceeds && (
        <Money
          value={proceeds.value}
          sign="always"
          token={tokenOf(network, proceeds.tokenId)}
          size="balance"
        />
      )}
      <Money {...listedAmount(entry)} token={tokenOf(network, entry.tokenId)} size="balance" />
      {category !== "received" && category !== "sent" && (
        <p class="quiet">{messages.explanations[category]}</p>
      )}
    </header>
  );
}
