import { Notice } from "@mobilecoin-ts/ui";
import { useAccount } from "../session/index.ts";
import { words } from "./words.ts";

/** Warns if incoming payments may not be visible yet. */
export function StandingNotice() {
  const { standing } = useAccount().view.value;
  if (standing.state === "offline") {
    return (
      <Notice tone="lagging" title={words.offline}>
        {words.offlineAdvice}
      </Notice>
    );
  }
  return standing.state === "lagging" ? <Notice tone="lagging" title={words.lagging} /> : null;
}
