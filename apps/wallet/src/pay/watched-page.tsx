import { LinkButton, Notice, Page } from "@mobilecoin-ts/ui";
import { words } from "./words.ts";

/** Renders the Pay page for view-only accounts, whose payments are signed on another device. */
export function WatchedPage() {
  return (
    <Page title={words.watchedTitle}>
      <Notice
        title={words.watched}
        action={<LinkButton to="/settings/signing">{words.watchedPrepare}</LinkButton>}
      >
        {words.watchedMore}
      </Notice>
    </Page>
  );
}
