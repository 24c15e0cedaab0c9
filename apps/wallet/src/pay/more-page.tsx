import { Icon, List, Page, Row, toast } from "@mobilecoin-ts/ui";
import { openLinksHere } from "./open-links.ts";
import { words } from "./words.ts";

/** Lists rarely used payment features. */
export function MorePage({ onBurn }: { readonly onBurn: () => void }) {
  return (
    <Page title={words.more} back="/pay">
      <List>
        <Row to="/pay/swap" leading={<Icon name="token" />} title={words.swaps} detail={words.swapsWhy} />
        <Row
          leading={<Icon name="outside" />}
          title={words.links}
          detail={words.linksWhy}
          onClick={() => toast(openLinksHere() ? words.linksOpen : words.linksNot)}
        />
        <Row
          leading={<Icon name="close" />}
          title={words.destroy}
          detail={words.destroyWhy}
          onClick={onBurn}
        />
      </List>
    </Page>
  );
}
