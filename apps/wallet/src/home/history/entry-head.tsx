import { labelEntry } from "../../activity/entry-title.ts";
import { listedAmount } from "../../activity/listed-amount.ts";
import { MaskableMoney } from "../../masking/maskable-money.tsx";
import { type HistoryEntry, tokenOf, useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";

/** Shows an entry's label and amount. */
export function EntryHead({ entry }: { readonly entry: HistoryEntry }) {
  const { network } = useSession();
  const { category, proceeds } = entry;
  return (
    <header class="entry-head">
      <h2 class="entry-label">{labelEntry(entry)}</h2>
      {proceeds && (
        <MaskableMoney
          value={proceeds.value}
          sign="always"
          token={tokenOf(network, proceeds.tokenId)}
          size="balance"
        />
      )}
      <MaskableMoney {...listedAmount(entry)} token={tokenOf(network, entry.tokenId)} size="balance" />
      {category !== "received" && category !== "sent" && (
        <p class="quiet">{messages.explanations[category]}</p>
      )}
    </header>
  );
}
