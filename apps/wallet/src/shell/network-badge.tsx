import type { Network } from "@mobilecoin-ts/sdk";
import { networkKind } from "../network/network-kind.ts";
import { messages } from "./messages.ts";
import "./network-badge.css";

/** Labels the screen on any network but the main one. It omits the network's name, which could be misleading. */
export function NetworkBadge({ network }: { readonly network: Network }) {
  const kind = networkKind(network);
  if (kind === "main") return null;
  return (
    <aside class="network-badge" aria-label={messages.networks[kind]}>
      <strong>{messages.networks[kind]}</strong> · {kind === "custom" ? messages.notMain : messages.noValue}
    </aside>
  );
}
