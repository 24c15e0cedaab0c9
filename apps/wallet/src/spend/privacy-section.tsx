import { Fold } from "@mobilecoin-ts/ui";
import { describeLink, isLinkAction, type LinkAction } from "../privacy/knowledge.ts";
import { messages } from "../privacy/messages.ts";
import { PartyKnowledge } from "../privacy/party-knowledge.tsx";
import { hostOf, serversOf } from "../recipients/servers.ts";
import { useSession } from "../session/index.ts";

export interface PrivacySectionProps {
  readonly action: "pay" | "burn" | LinkAction;
  /** The host of the recipient's Fog report server, if any. */
  readonly fogHost?: string | undefined;
}

/** Renders the section of a review that lists what each party learns. */
export function PrivacySection({ action, fogHost }: PrivacySectionProps) {
  const { network } = useSession();
  const { kind, party } = isLinkAction(action)
    ? describeLink(action)
    : ({ kind: "payment", party: "recipient" } as const);
  const isExternal =
    fogHost !== undefined &&
    !serversOf(network).includes(fogHost) &&
    fogHost !== hostOf(network.fog?.reportUrl ?? "");
  const { parties } = messages;
  return (
    <Fold title={messages.titles[kind]}>
      <div class="stack">
        {action !== "burn" && <PartyKnowledge name={parties[party]} action={action} party="recipient" />}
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
    </Fold>
  );
}
