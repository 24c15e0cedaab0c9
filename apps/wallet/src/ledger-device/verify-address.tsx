import type { DeviceAddress } from "@mobilecoin-ts/sdk/ledger-device";
import { Fold, Notice } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { useTask } from "../errors/use-task.ts";
import { useAccount, useSession } from "../session/index.ts";
import { messages } from "./messages.ts";
import "./connect-device.css";
import "./verify-address.css";

/** Explains how to compare a Ledger account's address with the device, which no command can make it display. */
export function VerifyAddress() {
  const { vault, network } = useSession();
  const { id, deviceAccountIndex = 0 } = useAccount();
  const [address, setAddress] = useState<DeviceAddress>();
  const { run, error } = useTask();
  useEffect(() => void run(async () => setAddress(await vault.describeDeviceAddress(id, network))), []);
  return (
    <Fold title={messages.address.title}>
      {error !== undefined && <Notice tone="failed" title={error} />}
      {address !== undefined && <AddressSteps address={address} accountIndex={deviceAccountIndex} />}
    </Fold>
  );
}

export function AddressSteps({
  address,
  accountIndex,
}: {
  readonly address: DeviceAddress;
  readonly accountIndex: number;
}) {
  const text = messages.address;
  if (accountIndex !== 0)
    return <Notice title={`${messages.options.index} ${accountIndex}`}>{text.otherIndex}</Notice>;
  const { fogSetting, isAltered, pages } = address;
  return (
    <div class="stack">
      {isAltered && <Notice tone="warning" title={text.unknownFog} />}
      <ol class="connect-device-steps">
        <li>{text.setFog(fogSetting)}</li>
        <li>{text.compare}</li>
      </ol>
      <div class="device-screens" translate={false} lang="en">
        {pages.map((lines, i) => (
          <div key={i}>
            <span class="quiet small">{`Address (${i + 1}/${pages.length})`}</span>
            <pre>{lines.join("\n")}</pre>
          </div>
        ))}
      </div>
      <p>{text.mismatch}</p>
    </div>
  );
}
