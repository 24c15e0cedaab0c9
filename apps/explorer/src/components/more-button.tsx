import { Button, toast } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { ApiFailure } from "../source/explorer-api.ts";
import { words } from "./words.ts";

export interface MoreButtonProps {
  /** Adds what comes next to the list. */
  readonly onMore: () => Promise<void>;
  readonly children: ComponentChildren;
}

/** Below a list that goes on. */
export function MoreButton({ onMore, children }: MoreButtonProps) {
  const isAsking = useSignal(false);
  return (
    <div>
      <Button
        busy={isAsking.value}
        onClick={async () => {
          isAsking.value = true;
          try {
            await onMore();
          } catch (error) {
            if (!(error instanceof ApiFailure)) throw error;
            toast(words.noMore);
          } finally {
            isAsking.value = false;
          }
        }}
      >
        {children}
      </Button>
    </div>
  );
}
