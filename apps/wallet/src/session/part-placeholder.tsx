import { Page, Waiting } from "@mobilecoin-ts/ui";
import { type AccountPart, partFailures } from "./account-parts.ts";

interface PartPlaceholderProps {
  readonly part: AccountPart;
  readonly title: string;
  readonly back: string;
}

/** Replaces a page until its part is open. After a failure, it stops showing that the page is loading. */
export function PartPlaceholder({ part, title, back }: PartPlaceholderProps) {
  if (!partFailures.value.some((failure) => failure.part === part)) return <Waiting />;
  return (
    <Page title={title} back={back}>
      {null}
    </Page>
  );
}
