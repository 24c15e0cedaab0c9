import { Button, number } from "@mobilecoin-ts/ui";
import { type Standing, useAccount } from "../session/index.ts";
import { words } from "./words.ts";
import "./reading-progress.css";

export interface ReadingProgressProps {
  readonly standing: Standing & { readonly state: "reading" | "stopped" };
}

/** Shows the progress of a ledger scan, with controls to pause and resume it. */
export function ReadingProgress({ standing: { state, blocks, of } }: ReadingProgressProps) {
  const { refresh, stopReading } = useAccount();
  const text = words.blocksRead(number(blocks), number(of));
  return (
    <div class="reading">
      <p class="reading-line">
        {text}
        {state === "reading" ? (
          <Button kind="quiet" onClick={stopReading}>
            {words.stopReading}
          </Button>
        ) : (
          <Button kind="quiet" onClick={() => void refresh()}>
            {words.goOnReading}
          </Button>
        )}
      </p>
      <progress class="reading-bar" value={Number(blocks)} max={Number(of)} aria-label={text} />
      <p class="quiet">{words.readingWhy}</p>
    </div>
  );
}
