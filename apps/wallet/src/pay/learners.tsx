import { Facts } from "@mobilecoin-ts/ui";
import { useSession } from "../session/index.ts";
import type { Payee } from "./payee.ts";
import { hostOf, serversOf } from "./servers.ts";
import { words } from "./words.ts";

/** Summarizes what each party learns from a payment, based on docs/fog-privacy.md. */
export function Learners({ payee }: { readonly payee: Payee }) {
  const { network } = useSession();
  const { isBurn, fogHost } = payee;
  const servers = serversOf(network);
  const isForeign =
    fogHost !== undefined && !servers.includes(fogHost) && fogHost !== hostOf(network.fog?.reportUrl ?? "");
  return (
    <Facts
      isText
      facts={[
        isBurn ? undefined : { name: words.learners.them, value: words.learn.recipient },
        { name: words.learners.servers, value: words.learn.servers },
        isForeign ? { name: fogHost, value: words.learn.theirServer } : undefined,
        { name: words.learners.everybody, value: isBurn ? words.learn.burnEverybody : words.learn.everybody },
      ]}
    />
  );
}
