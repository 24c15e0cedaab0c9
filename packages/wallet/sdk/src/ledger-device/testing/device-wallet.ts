import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { onTestFinished } from "vitest";
import { ledgerOfStrangers, MOB } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { ledgerSigner } from "../ledger-signer.ts";
import type { LedgerStatus } from "../status.ts";
import { type SimulatedLedgerDevice, simulatedLedgerDevice } from "./simulated-device.ts";

/** Opens a synced wallet that signs with a simulated device, on a ledger that fully validates transactions. */
export async function deviceWallet(funds: readonly bigint[] = [10n * MOB]) {
  const mnemonic = generateMnemonic();
  const ledger = ledgerOfStrangers(Math.max(60, 11 * funds.length));
  ledger.validates = true;
  const device = simulatedLedgerDevice({ mnemonic });
  const statuses: LedgerStatus[] = [];
  /** Runs before each command reaches the device. */
  const hooks: { beforeExchange?: (apdu: Uint8Array) => unknown } = {};
  const signer = ledgerSigner({
    async connect() {
      const { exchange, close } = await device.connect();
      return {
        close,
        async exchange(apdu) {
          await hooks.beforeExchange?.(apdu);
          return exchange(apdu);
        },
      };
    },
    onStatus: (status) => statuses.push(status),
  });
  const wallet = await openWallet({ network: ledger, account: await signer.viewKeys(), signer });
  onTestFinished(async () => {
    await wallet.close();
    await signer.close();
  });
  if (funds.length > 0) ledger.fund(wallet.address, funds);
  await wallet.sync();
  return { account: AccountKey.fromMnemonic(mnemonic), ledger, device, signer, wallet, statuses, hooks };
}

/** Plugs the device in, unlocks it, opens the MobileCoin app and approves all further requests. */
export function restore(device: SimulatedLedgerDevice): void {
  device.isLocked = false;
  Object.assign(device.answers, { sync: "approve", transaction: "approve" });
  device.plugIn();
  device.openApp("MobileCoin");
}
