import { LinkButton, Page } from "@mobilecoin-ts/ui";
import { PayBox, type PayBoxProps } from "./pay-box.tsx";
import { words } from "./words.ts";

/** Renders the first page of the payment flow. */
export function PayBoxPage(props: PayBoxProps) {
  return (
    <Page
      title={words.pay}
      actions={
        <>
          <LinkButton kind="quiet" icon="gift" to="/gifts" label={words.gifts} />
          <LinkButton kind="quiet" icon="more" to="/pay/more" label={words.more} />
        </>
      }
    >
      <PayBox {...props} />
    </Page>
  );
}
