import type { LedgerStatus } from "@mobilecoin-ts/sdk/ledger-device";
import { Button, Code, Notice, number } from "@mobilecoin-ts/ui";
import { useEffect } from "preact/hooks";
import { ledgerDevice } from "../device-access/this-browser.ts";
import { messages } from "./messages.ts";

/** The number of characters that the device shows at each end of an address. */
const SHOWN_CHARACTERS = 8;

/** Shows what the Ledger device is doing or waiting for, if anything. Leaving the page cancels the action. */
export function DevicePrompt() {
  useEffect(() => () => ledgerDevice.cancel(), []);
  return <StatusNotice status={ledgerDevice.status.value} onCancel={() => ledgerDevice.cancel()} />;
}

export interface StatusNoticeProps {
  readonly status: LedgerStatus;
  readonly onCancel: () => void;
}

export function StatusNotice({ status, onCancel }: StatusNoticeProps) {
  if (status.kind === "idle") return null;
  return (
    <Notice
      title={messages.prompts[status.kind]}
      action={<Button onClick={onCancel}>{messages.cancel}</Button>}
    >
      {detailOf(status)}
    </Notice>
  );
}

function detailOf(status: LedgerStatus) {
  if ("total" in status) return messages.progress(number(status.current), number(status.total));
  if (status.kind !== "approveTransaction") return undefined;
  if (status.blindHash !== undefined) {
    return (
      <>
        <p>{messages.blindAdvice}</p>
        <Code value={status.blindHash} label={messages.hash} copy={false} />
      </>
    );
  }
  return (
    <>
      <p>
        {status.changeShownAs === undefined
          ? messages.reviewAdvice
          : messages.ownFundsAdvice(shorten(status.changeShownAs))}
      </p>
      {status.alteredAddresses.map(({ shownAs }) => (
        <p key={shownAs}>{messages.alteredAddress(shorten(shownAs))}</p>
      ))}
    </>
  );
}

function shorten(address: string): string {
  // The word joiner prevents a line break inside the address.
  return `${address.slice(0, SHOWN_CHARACTERS)}…\u2060${address.slice(-SHOWN_CHARACTERS)}`;
}
