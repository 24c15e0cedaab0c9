import { Notice } from "@mobilecoin-ts/ui";
import { useAccount } from "../session/index.ts";
import { words } from "./words.ts";

/** Warns if the network is unreachable or ahead of the displayed state. */
export function StandingNotice() {
  const { standing } = useAccount().view.value;
  if (standing.state === "offline") {
    return (
      <Notice tone="lagging" title={words.offline}>
        {words.offlineAdvice}
      </Notice>
    );
  }
  if (standing.state !== "lagging") return null;
  return (
    <Notice tone="lagging" title={words.lagging}>
      {words.laggingAdvice}
    </Notice>
  );
}
