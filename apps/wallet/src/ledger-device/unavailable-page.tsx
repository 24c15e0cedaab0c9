import { Empty, Page } from "@mobilecoin-ts/ui";
import { messages } from "./messages.ts";

/** Replaces the page of a feature that needs more than a Ledger device can sign. */
export function UnavailablePage({ title, back }: { readonly title: string; readonly back: string }) {
  return (
    <Page title={title} back={back}>
      <Empty>{messages.unavailable}</Empty>
    </Page>
  );
}
