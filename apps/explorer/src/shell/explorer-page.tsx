import { Page, type PageProps } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { SearchBox } from "../blocks/search-box.tsx";

export interface ExplorerPageProps extends Omit<PageProps, "wide"> {
  /** Replaces the default search box. */
  readonly search?: ComponentChildren;
}

/** Renders a wide page that starts with the search box. */
export function ExplorerPage({ search = <SearchBox />, children, ...page }: ExplorerPageProps) {
  return (
    <Page {...page} wide>
      {search}
      {children}
    </Page>
  );
}
