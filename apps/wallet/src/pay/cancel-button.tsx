import type { Amount } from "@mobilecoin-ts/sdk/worker";
import { Button } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import type { Spend } from "../spend/spend-review.ts";
import { SpendSheet } from "../spend/spend-sheet.tsx";
import { openStatus } from "../spend/use-spend-review.ts";

export interface CancelButtonProps {
  /** The text of the button and its review. */
  readonly text: Readonly<Record<"label" | "title" | "details" | "failed", string>>;
  readonly spend: Spend;
  /** The amount that returns to the balance, before the fee. */
  readonly receives?: Amount;
}

/** Renders a button that cancels a gift or a swap offer after a review. */
export function CancelButton({ text, spend, receives }: CancelButtonProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button full onClick={() => setOpen(true)}>
        {text.label}
      </Button>
      {isOpen && (
        <SpendSheet
          spend={spend}
          receives={receives}
          title={text.title}
          label={text.label}
          failed={text.failed}
          isClick
          onClose={() => setOpen(false)}
          onSent={(id) => (id === undefined ? setOpen(false) : openStatus(id))}
        >
          <p>{text.details}</p>
        </SpendSheet>
      )}
    </>
  );
}
