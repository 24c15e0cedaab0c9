import { useAccount, useSession } from "../session/index.ts";
import type { OpenAccount, Session } from "../session/session.ts";
import { MeantPayments } from "./meant-payments.ts";
import { PayFlow } from "./pay-flow.ts";
import { serversOf } from "./servers.ts";

const flows = new WeakMap<Session, Map<string, PayFlow>>();

/** Returns the account's payment flow, which all pages share. The first call resumes previously confirmed payments. */
export function payFlowOf(session: Session, account: OpenAccount): PayFlow {
  const known = flows.get(session)?.get(account.id);
  if (known !== undefined) return known;
  const flow = new PayFlow({
    wallet: account.wallet,
    meant: MeantPayments.open(session.vault, `${account.id} ${session.network.chainId}`),
    onPaid: ({ id, note }) => {
      if (note !== "") void session.notes.set(id, note).catch(() => {});
      for (const who of ["recipient", "ledger", ...serversOf(session.network)])
        session.disclosures.note("pay", who);
    },
  });
  flows.set(session, new Map([...(flows.get(session) ?? []), [account.id, flow]]));
  // If the wallet's store is unavailable, nothing can be resumed. The next payment reports the error.
  flow.resume().catch(() => {});
  return flow;
}

export function usePayFlow(): PayFlow {
  return payFlowOf(useSession(), useAccount());
}
