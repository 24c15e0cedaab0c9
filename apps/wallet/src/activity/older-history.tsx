import { Notice, Waiting } from "@mobilecoin-ts/ui";
import { useAccount } from "../session/index.ts";
import { messages } from "./messages.ts";

/** Stands in for the part of the history that is still loading or could not be read. */
export function OlderHistory() {
  const { historyState } = useAccount().view.value;
  if (historyState === "complete") return null;
  return historyState === "failed" ? <Notice tone="failed" title={messages.historyFailed} /> : <Waiting />;
}
