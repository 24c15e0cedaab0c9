import { Button, Notice, route } from "@mobilecoin-ts/ui";
import { formatStep, readLinkedRequest } from "../codes/request-link.ts";
import { GatewayNotice } from "../gateway/gateway-notice.tsx";
import { addServer, mayConnect } from "../network/allow-connections.ts";
import { useSession } from "../session/index.ts";
import { reloadPage } from "../session/reload-guard.ts";
import { messages } from "./messages.ts";
import type { Draft } from "./pay-flow.ts";

/** Offers to allow the recipient's Fog server if the page may not connect to it yet. */
export function OtherServer({ payee: { fogHost, code }, returnUrl }: Pick<Draft, "payee" | "returnUrl">) {
  const session = useSession();
  const { gateway } = session.network;
  if (gateway !== undefined) return <GatewayNotice gateway={gateway} fogHost={fogHost} />;
  if (fogHost === undefined || mayConnect(fogHost)) return null;
  const allow = async () => {
    addServer(fogHost);
    // The payment continues from its link once the wallet is unlocked again.
    const isLinked = readLinkedRequest(route.value) !== undefined;
    await reloadPage({
      prepare: session.lock,
      hash: isLinked ? undefined : formatStep("/pay", code, returnUrl),
    });
  };
  return (
    <Notice
      tone="warning"
      title={messages.otherServer(fogHost)}
      action={<Button onClick={() => void allow()}>{messages.allowServer}</Button>}
    >
      {messages.otherServerAdvice}
    </Notice>
  );
}
