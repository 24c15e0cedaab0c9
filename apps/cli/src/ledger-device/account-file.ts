/** The file of a Ledger account: the output of `signer get-account`, plus the main address if it uses Fog. */
import { encodePrintable, type ViewAccountKey } from "@mobilecoin-ts/account";
import { parseViewKeys } from "@mobilecoin-ts/sdk";
import { viewAccountKeyOf } from "@mobilecoin-ts/sdk/ledger-device";
import { accountInfoFile } from "@mobilecoin-ts/transaction/offline";
import { accountInfoOf } from "./open-device.ts";

export interface DeviceAccount {
  readonly key: ViewAccountKey;
  readonly deviceAccountIndex: number;
}

export function formatDeviceAccount({ key, deviceAccountIndex }: DeviceAccount): string {
  const text = accountInfoFile.format(accountInfoOf(key, deviceAccountIndex));
  const address = key.defaultSubaddress;
  if (address.fogReportUrl === "") return text;
  return JSON.stringify({
    ...JSON.parse(text),
    address: encodePrintable({ kind: "publicAddress", address }),
  });
}

export function parseDeviceAccount(text: string): DeviceAccount {
  return {
    key: viewAccountKeyOf(parseViewKeys(text)),
    deviceAccountIndex: accountInfoFile.parse(text).accountIndex,
  };
}
