import type { Token } from "@mobilecoin-ts/sdk/worker";
import { type Fact, Facts, HoldButton, Money, Notice, Sheet } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { useSession } from "../session/index.ts";
import type { FailureReason } from "./failure.ts";
import { needsPassphrase } from "./needs-passphrase.ts";
import { PassphraseSheet } from "./passphrase-sheet.tsx";
import { words } from "./words.ts";

export interface ConfirmSheetProps {
  readonly title: string;
  /** The amount that leaves the account. */
  readonly amount: bigint;
  readonly token: Token;
  readonly facts: readonly (Fact | undefined)[];
  readonly children?: ComponentChildren;
  /** The label of the hold-to-confirm button. */
  readonly hold: string;
  readonly isBusy?: boolean | undefined;
  /** The reason the action failed. No funds left the account. */
  readonly failure?: FailureReason | undefined;
  readonly onConfirm: () => void;
  readonly onClose: () => void;
}

/** Renders a sheet for reviewing and confirming an action that moves funds. */
export function ConfirmSheet(props: ConfirmSheetProps) {
  const { title, amount, token, facts, children, hold, isBusy, failure, onConfirm, onClose } = props;
  const { askAgainFrom } = useSession().settings.values.value;
  const [isAsked, setAsked] = useState(false);
  if (isAsked) {
    return (
      <PassphraseSheet
        onClose={() => setAsked(false)}
        onRight={() => {
          setAsked(false);
          onConfirm();
        }}
      />
    );
  }
  return (
    <Sheet
      open
      onClose={onClose}
      title={title}
      actions={
        <HoldButton
          busy={isBusy}
          onConfirm={() => (needsPassphrase({ amount }, token, askAgainFrom) ? setAsked(true) : onConfirm())}
        >
          {hold}
        </HoldButton>
      }
    >
      <Money value={amount} token={token} size="balance" />
      <Facts facts={facts} />
      {children}
      {failure !== undefined && (
        <Notice tone="failed" title={words.notDone}>
          {words.nothingLeft} {words.failures[failure]}
        </Notice>
      )}
    </Sheet>
  );
}
