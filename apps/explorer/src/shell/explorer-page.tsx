import { Button, Notice, Page, type PageProps } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { SearchBox } from "../blocks/search-box.tsx";
import { useExplorer } from "../source/explorer.ts";
import { messages } from "./messages.ts";

export interface ExplorerPageProps extends Omit<PageProps, "wide"> {
  /** Replaces the default search box. */
  readonly search?: ComponentChildren;
}

/** Renders a wide page that starts with the search box. */
export function ExplorerPage({ search = <SearchBox />, children, ...page }: ExplorerPageProps) {
  const { wasReplaced } = useExplorer().chain;
  return (
    <Page {...page} wide>
      {search}
      {wasReplaced.value && (
        <Notice
          tone="lagging"
          title={messages.replaced}
          action={<Button onClick={() => (wasReplaced.value = false)}>{messages.dismiss}</Button>}
        >
          {messages.replacedDetail}
        </Notice>
      )}
      {children}
    </Page>
  );
}
