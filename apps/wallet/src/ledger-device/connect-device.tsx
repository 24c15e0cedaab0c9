import { Button, Notice } from "@mobilecoin-ts/ui";
import { messages as payMessages } from "../pay/messages.ts";
import { useTask } from "../start/use-task.ts";
import type { Vault } from "../vault/vault.ts";
import { DevicePrompt } from "./device-prompt.tsx";
import { explainDeviceError } from "./explain-device-error.ts";
import { messages } from "./messages.ts";
import { hasWebHid, ledgerDevice } from "./this-browser.ts";
import "./connect-device.css";

export interface ConnectDeviceProps {
  readonly vault: Pick<Vault, "readDeviceKeys">;
  /** Called with the view key file of the device's account. */
  readonly onKeys: (file: string) => Promise<unknown>;
}

/** Guides the user through connecting a Ledger device, and reads its account's view keys. */
export function ConnectDevice({ vault, onKeys }: ConnectDeviceProps) {
  const { isBusy, run, error } = useTask(explainDeviceError);
  if (!hasWebHid()) return <Unsupported />;
  const connect = async () => onKeys(await ledgerDevice.use(() => vault.readDeviceKeys(ledgerDevice.gate)));
  return (
    <>
      <p>{messages.connectText}</p>
      <ol class="connect-device-steps">
        <li>{messages.steps.plugIn}</li>
        <li>{messages.steps.openApp}</li>
        <li>{messages.steps.allow}</li>
      </ol>
      <DevicePrompt />
      {error !== undefined && (
        <Notice tone="failed" title={messages.connectFailed}>
          {error}
        </Notice>
      )}
      <Button kind="main" full busy={isBusy} onClick={() => void run(connect)}>
        {messages.connectAction}
      </Button>
      <p class="quiet small">{messages.connectNote}</p>
    </>
  );
}

export function Unsupported() {
  return (
    <Notice tone="warning" title={messages.unsupported}>
      {payMessages.failures.deviceNoWebHid}
    </Notice>
  );
}
