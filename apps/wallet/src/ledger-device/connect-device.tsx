import type { Network } from "@mobilecoin-ts/sdk";
import { Button, Field, Fold, Notice, Switch } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { messages as credentialMessages } from "../credentials/messages.ts";
import { hasWebHid, ledgerDevice } from "../device-access/this-browser.ts";
import { messages as transferMessages } from "../errors/transfers/messages.ts";
import { useTask } from "../errors/use-task.ts";
import { ScanStartForm } from "../sync/scan-start.tsx";
import type { AccountSource, Vault } from "../vault/vault.ts";
import { DevicePrompt } from "./device-prompt.tsx";
import { explainDeviceError } from "./explain-device-error.ts";
import { messages } from "./messages.ts";
import "./connect-device.css";

const MAX_ACCOUNT_INDEX = 2 ** 31 - 1;

export interface ConnectDeviceProps {
  /** The keys that the device has already sent, if the user returns from a later step. */
  readonly initial?: AccountSource | undefined;
  readonly vault: Pick<Vault, "readDeviceKeys" | "planScan">;
  readonly network: Network;
  readonly onAccount: (account: AccountSource) => Promise<unknown>;
}

/** Guides the user through connecting a Ledger device, and asks where the scan for its account should start. */
export function ConnectDevice(props: ConnectDeviceProps) {
  const [account, setAccount] = useState(props.initial);
  if (!hasWebHid()) return <Unsupported />;
  if (account === undefined) return <ReadKeys {...props} onAccount={async (read) => setAccount(read)} />;
  return <ChooseStart {...props} account={account} />;
}

export function ChooseStart({
  vault,
  network,
  account,
  onAccount,
}: ConnectDeviceProps & { readonly account: AccountSource }) {
  return (
    <>
      <p>{messages.startText}</p>
      <ScanStartForm
        plan={(since, signal) => vault.planScan(network, since, signal)}
        offersNew
        action={credentialMessages.continue}
        onSubmit={(firstBlock) =>
          onAccount({ ...account, scanStart: { chainId: network.chainId, firstBlock } })
        }
      />
    </>
  );
}

export function ReadKeys({
  vault,
  network,
  onAccount,
  showsOptions,
}: ConnectDeviceProps & { readonly showsOptions?: boolean }) {
  const { isBusy, run, error } = useTask(explainDeviceError);
  const [index, setIndex] = useState("0");
  const [usesFog, setUsesFog] = useState(false);
  const accountIndex = Number(index);
  const isIndexValid = /^\d+$/.test(index.trim()) && accountIndex <= MAX_ACCOUNT_INDEX;
  const connect = async () => {
    const request = { accountIndex, fog: usesFog ? network.fog : undefined };
    const words = await ledgerDevice.use(() => vault.readDeviceKeys(ledgerDevice.gate, request));
    await onAccount({ words, isLedgerDevice: true, deviceAccountIndex: accountIndex });
  };
  return (
    <>
      <p>{messages.connectText}</p>
      <ol class="connect-device-steps">
        <li>{messages.steps.plugIn}</li>
        <li>{messages.steps.openApp}</li>
        <li>{messages.steps.allow}</li>
      </ol>
      <Fold title={messages.options.title} open={showsOptions}>
        <div class="stack">
          <Field
            label={messages.options.index}
            hint={messages.options.indexHint}
            error={!isIndexValid && messages.options.indexInvalid}
            inputMode="numeric"
            autocomplete="off"
            value={index}
            onInput={setIndex}
          />
          {network.fog !== undefined && (
            <Switch checked={usesFog} onChange={setUsesFog} disabled={isBusy} hint={messages.options.fogHint}>
              {messages.options.fog}
            </Switch>
          )}
        </div>
      </Fold>
      <DevicePrompt />
      {error !== undefined && (
        <Notice tone="failed" title={messages.connectFailed}>
          {error}
        </Notice>
      )}
      <Button kind="main" full busy={isBusy} disabled={!isIndexValid} onClick={() => void run(connect)}>
        {messages.connectAction}
      </Button>
      <p class="quiet small">{messages.connectNote}</p>
    </>
  );
}

export function Unsupported() {
  return (
    <Notice tone="warning" title={messages.unsupported}>
      {transferMessages.failures.deviceNoWebHid}
    </Notice>
  );
}
