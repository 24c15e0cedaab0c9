import { ledgerDevice } from "../ledger-device/this-browser.ts";
import { useAccount, useSession } from "../session/index.ts";
import type { OpenAccount } from "../session/session.ts";
import { PayFlow } from "./pay-flow.ts";

/** The flows by wallet. Reopening an account creates a new wallet, and so a new flow. */
const flows = new WeakMap<OpenAccount["wallet"], PayFlow>();

/** Returns the current account's payment flow, which all pages share. */
export function usePayFlow(): PayFlow {
  const { notes } = useSession();
  const { wallet, payments, isLedgerDevice } = useAccount();
  const device = isLedgerDevice ? ledgerDevice : undefined;
  const flow = flows.get(wallet) ?? new PayFlow({ wallet, payments, notes, device });
  flows.set(wallet, flow);
  return flow;
}
