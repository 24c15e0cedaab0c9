import { PartyKnowledge } from "../privacy/party-knowledge.tsx";
import type { Payee } from "../recipients/payee.ts";
import { hostOf, serversOf } from "../recipients/servers.ts";
import { useSession } from "../session/index.ts";
import { messages } from "./messages.ts";

/** Lists what each party learns from a payment. */
export function PrivacySummary({ payee }: { readonly payee: Payee }) {
  const { network } = useSession();
  const { isBurn, fogHost } = payee;
  const servers = serversOf(network);
  const isExternal =
    fogHost !== undefined && !servers.includes(fogHost) && fogHost !== hostOf(network.fog?.reportUrl ?? "");
  const action = isBurn ? "burn" : "pay";
  const { parties } = messages;
  return (
    <div class="stack">
      {!isBurn && <PartyKnowledge name={parties.recipient} action={action} party="recipient" />}
      <PartyKnowledge
        name={parties.servers}
        action={action}
        party={network.fogLedger.length > 0 ? "fog" : "node"}
      />
      {isExternal && (
        <PartyKnowledge name={parties.recipientServer(fogHost)} action={action} party="reports" />
      )}
      <PartyKnowledge name={parties.public} action={action} party="ledger" />
    </div>
  );
}
