import { useAccount } from "../session/index.ts";
import type { OpenAccount } from "../session/session.ts";
import { PayFlow } from "./pay-flow.ts";

/** The flows by wallet. Reopening an account creates a new wallet, and so a new flow. */
const flows = new WeakMap<OpenAccount["wallet"], PayFlow>();

/** Returns the current account's payment flow, which all pages share. */
export function usePayFlow(): PayFlow {
  const { wallet } = useAccount();
  const flow = flows.get(wallet) ?? new PayFlow();
  flows.set(wallet, flow);
  return flow;
}
