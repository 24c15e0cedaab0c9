import { UserError } from "@mobilecoin-ts/operations";
import { describeDeviceAddress } from "@mobilecoin-ts/sdk/ledger-device";
import type { NamedAccount } from "../../../wallet/account-store.ts";

/** Returns instructions for comparing an account's main address with its device. @throws UserError if it cannot show it. */
export function explainVerification({ name, key, deviceAccountIndex }: NamedAccount): string {
  if (deviceAccountIndex === undefined)
    throw new UserError(`the account "${name}" is not on a Ledger device`, { advice: "omit --verify" });
  if (deviceAccountIndex !== 0) {
    throw new UserError(
      `a Ledger shows only the address of account 0, but "${name}" is account ${deviceAccountIndex}`,
      {
        advice: "import the account on a second computer, and compare the addresses",
      },
    );
  }
  const { fogSetting, isAltered, pages } = describeDeviceAddress(key.defaultSubaddress);
  return [
    ...(isAltered
      ? ["note: your Ledger does not know this Fog service, so it shows the address without Fog"]
      : []),
    `In the MobileCoin app on your Ledger, open Settings, choose "${fogSetting}" and press both buttons.`,
    "Then open Address and compare every page. If anything differs, do not use this address.",
    ...pages.map((lines, i) => `  Address (${i + 1}/${pages.length})  ${lines.join(" ")}`),
  ].join("\n");
}
