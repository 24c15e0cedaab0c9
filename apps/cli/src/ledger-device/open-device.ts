import type { FogInfo, ViewAccountKey } from "@mobilecoin-ts/account";
import type { LedgerSigner, LedgerSignerOptions, LedgerStatus } from "@mobilecoin-ts/sdk/ledger-device";
import type { AccountInfo } from "@mobilecoin-ts/transaction/offline";
import { interruptible } from "../core/interruptible.ts";
import type { DeviceOptions } from "../options/device-options.ts";
import { Progress } from "../terminal/progress.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Returns a signer for a Ledger device, which prints its prompts on standard error. It connects at first use. */
export async function openDevice(
  terminal: Terminal,
  { deviceEmulator }: DeviceOptions,
  account: Pick<LedgerSignerOptions, "account" | "accountIndex">,
): Promise<LedgerSigner> {
  const { ledgerSigner } = await import("@mobilecoin-ts/sdk/ledger-device");
  const { connectEmulator } = await import("./emulator-transport.ts");
  const connect = deviceEmulator && (() => connectEmulator(deviceEmulator));
  return ledgerSigner({ ...account, connect, onStatus: statusPrinter(terminal) });
}

/** Reads the view keys of an account from a Ledger device. @throws UserError on Ctrl-C; the `Device…` SdkErrors */
export function readViewKeys(
  terminal: Terminal,
  options: DeviceOptions,
  accountIndex: number,
  fog?: FogInfo,
): Promise<ViewAccountKey> {
  return interruptible("nothing was changed", async (signal) => {
    await using device = await openDevice(terminal, options, { accountIndex });
    return await device.viewKeys({ fog, signal });
  });
}

/** Returns view keys in the form in which files store them. */
export function accountInfoOf(keys: ViewAccountKey, accountIndex: number): AccountInfo {
  return {
    viewPrivate: keys.viewPrivateKey.toBytes(),
    spendPublic: keys.spendPublicKey.encode(),
    accountIndex,
  };
}

function statusPrinter({ err }: Terminal): (status: LedgerStatus) => void {
  const progress = new Progress();
  return (status) => {
    if (status.kind === "keyImages" || status.kind === "signing") {
      const activity = status.kind === "signing" ? "signing input" : "checking output";
      progress.show(`${activity} ${status.current} of ${status.total} on your Ledger`);
      return;
    }
    progress.done();
    for (const line of promptOf(status)) err.write(`${line}\n`);
  };
}

function promptOf(status: LedgerStatus): readonly string[] {
  if (status.kind === "approveSync") return ['Confirm "Sync Wallet?" on your Ledger.'];
  if (status.kind !== "approveTransaction") return [];
  const { blindHash, alteredAddresses, changeShownAs } = status;
  if (blindHash !== undefined) {
    return [
      `Confirm the transaction on your Ledger. It cannot show recipients or amounts, only this hash: ${blindHash}`,
    ];
  }
  return [
    "Check the recipients and amounts, then confirm the transaction on your Ledger.",
    ...(changeShownAs === undefined
      ? []
      : [
          `note: the funds stay in this account, so your Ledger shows "Receive" with its address ${changeShownAs}`,
        ]),
    ...alteredAddresses.map(
      ({ address, shownAs }) =>
        `note: your Ledger does not know the Fog service of ${address}, so it shows that address as ${shownAs}`,
    ),
  ];
}
