import type { NetworkGateway } from "@mobilecoin-ts/sdk";
import { Notice } from "@mobilecoin-ts/ui";
import { hostOf } from "../recipients/servers.ts";
import { messages } from "./messages.ts";

interface GatewayNoticeProps {
  readonly gateway: NetworkGateway;
  /** The host of the recipient's Fog report server, or undefined if the address does not use Fog. */
  readonly fogHost: string | undefined;
}

/** Explains that a recipient cannot be paid if the gateway does not relay to their Fog report server. */
export function GatewayNotice({ gateway, fogHost }: GatewayNoticeProps) {
  if (fogHost === undefined || gateway.reportServers.map(hostOf).includes(fogHost)) return null;
  return (
    <Notice tone="failed" title={messages.unsupportedRecipient}>
      {messages.unsupportedRecipientDetail(fogHost)}
    </Notice>
  );
}
