import { messages } from "./messages.ts";
import "./tour-link.css";

/** Renders the line above every page that leads back to a devnet's tour. */
export function TourLink({ url }: { readonly url: string }) {
  return (
    <aside class="tour-link" aria-label={messages.localNetwork}>
      <strong>{messages.localNetwork}</strong> · <a href={url}>{messages.backToTour}</a>
    </aside>
  );
}
