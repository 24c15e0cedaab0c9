import { amount as amountText, LinkButton, Notice } from "@mobilecoin-ts/ui";
import { useEffect } from "preact/hooks";
import { tokenOf, useSession } from "../../session/index.ts";
import { useGiftShelf } from "./shelf-of.ts";
import { words } from "./words.ts";

/** Shows reminders for gifts that are still unclaimed on their reminder date. */
export function DueGifts() {
  const { network } = useSession();
  const shelf = useGiftShelf();
  useEffect(() => {
    if (shelf?.mayBeDue) void shelf.refresh();
  }, [shelf]);
  const due = shelf?.gifts.value?.filter(({ isDue }) => isDue) ?? [];
  return (
    <>
      {due.map(({ number, note, value, tokenId }) => (
        <Notice
          key={number}
          tone="lagging"
          title={words.due}
          action={<LinkButton to={`/gifts/${number}`}>{words.lookAtIt}</LinkButton>}
        >
          {note || words.unnamed}: {amountText(value, tokenOf(network, tokenId))}
        </Notice>
      ))}
    </>
  );
}
