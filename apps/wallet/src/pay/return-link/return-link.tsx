import { LinkButton } from "@mobilecoin-ts/ui";
import { messages } from "./messages.ts";
import "./return-link.css";

/** Links to a payment's return URL, and shows its whole host. */
export function ReturnLink({ url, isMain }: { readonly url: URL; readonly isMain?: boolean }) {
  return (
    <LinkButton to={url.href} kind={isMain ? "main" : "plain"} full>
      <span class="return-link">{messages.returnTo(url.host)}</span>
    </LinkButton>
  );
}
