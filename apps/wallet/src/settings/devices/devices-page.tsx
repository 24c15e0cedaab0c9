import { Button, day, LinkButton, List, Money, Notice, Page, Row, Section } from "@mobilecoin-ts/ui";
import { tokenOf, useAccount, useSession } from "../../session/index.ts";
import { words } from "./words.ts";

/** Shows activity from other devices that use the same recovery phrase. */
export function DevicesPage() {
  const { network } = useSession();
  const { view, acceptElsewhere } = useAccount();
  const { madeElsewhere } = view.value;
  return (
    <Page title={words.title} back="/settings">
      <p>{words.lead}</p>
      {madeElsewhere.length === 0 ? (
        <Notice title={words.none} />
      ) : (
        <>
          <Notice
            tone="lagging"
            title={words.seen}
            action={
              <span class="button-row">
                <Button onClick={() => void acceptElsewhere()}>{words.mine}</Button>
                <LinkButton to="/settings/accounts/add">{words.newAccount}</LinkButton>
              </span>
            }
          >
            {words.seenMore}
          </Notice>
          <List label={words.seen}>
            {madeElsewhere.map(({ id, person, amount, tokenId, time: seconds }) => (
              <Row
                key={id}
                title={words.paid(person?.name)}
                detail={seconds !== undefined && day(Number(seconds) * 1000)}
                trailing={<Money value={-amount} token={tokenOf(network, tokenId)} />}
              />
            ))}
          </List>
        </>
      )}
      <Section title={words.shared}>
        <ul class="plain-list">
          <li>{words.sharedList.money}</li>
          <li>{words.sharedList.own}</li>
          <li>{words.sharedList.conflict}</li>
        </ul>
      </Section>
      <Section title={words.how}>
        <p>{words.howMore}</p>
      </Section>
    </Page>
  );
}
