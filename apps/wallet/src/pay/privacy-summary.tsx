import { Facts } from "@mobilecoin-ts/ui";
import type { Payee } from "../recipients/payee.ts";
import { hostOf, serversOf } from "../recipients/servers.ts";
import { useSession } from "../session/index.ts";
import { messages } from "./messages.ts";

/** Summarizes what each party learns from a payment, based on docs/fog-privacy.md. */
export function PrivacySummary({ payee }: { readonly payee: Payee }) {
  const { network } = useSession();
  const { isBurn, fogHost } = payee;
  const servers = serversOf(network);
  const isExternal =
    fogHost !== undefined && !servers.includes(fogHost) && fogHost !== hostOf(network.fog?.reportUrl ?? "");
  return (
    <Facts
      isText
      facts={[
        isBurn ? undefined : { name: messages.parties.recipient, value: messages.visible.recipient },
        { name: messages.parties.servers, value: messages.visible.servers },
        isExternal ? { name: fogHost, value: messages.visible.recipientServer } : undefined,
        {
          name: messages.parties.public,
          value: isBurn ? messages.visible.burnPublic : messages.visible.public,
        },
      ]}
    />
  );
}
