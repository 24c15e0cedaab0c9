import type { NetworkGateway } from "@mobilecoin-ts/sdk";
import { Notice } from "@mobilecoin-ts/ui";
import { canReachFog } from "../recipients/reachable-fog.ts";
import { messages } from "./messages.ts";

interface GatewayNoticeProps {
  readonly gateway: NetworkGateway;
  /** The host of the recipient's Fog report server, or undefined if the address does not use Fog. */
  readonly fogHost: string | undefined;
}

/** Explains that a recipient cannot be paid if the gateway does not relay to their Fog report server. */
export function GatewayNotice({ gateway, fogHost }: GatewayNoticeProps) {
  if (fogHost === undefined || canReachFog({ gateway }, fogHost)) return null;
  return (
    <Notice tone="failed" title={messages.unsupportedRecipient}>
      {messages.unsupportedRecipientDetail(fogHost)}
    </Notice>
  );
}
