import { List, Page, Row, RowIcon, Section } from "@mobilecoin-ts/ui";
import { useAccount } from "../session/index.ts";
import { messages } from "./messages.ts";
import { RecipientField, type RecipientFieldProps } from "./recipient-field.tsx";

/** Renders the first page of the payment flow. */
export function RecipientPage(props: RecipientFieldProps) {
  const { isLedgerDevice } = useAccount();
  return (
    <Page title={messages.send}>
      <RecipientField {...props} />
      <div class="recipient-options">
        <Section title={messages.otherWays}>
          <List>
            {!isLedgerDevice && (
              <Row
                to="/gifts"
                leading={<RowIcon name="gift" />}
                title={messages.gift}
                detail={messages.giftDetail}
              />
            )}
            <Row
              to="/pay/more"
              leading={<RowIcon name="more" />}
              title={messages.more}
              detail={messages.moreDetail}
            />
          </List>
        </Section>
      </div>
    </Page>
  );
}
