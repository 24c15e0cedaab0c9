import type { Network } from "@mobilecoin-ts/sdk";
import { messages } from "./messages.ts";

/** Matches the name that every devnet has, before any suffix for custom servers. */
const DEVNET_NAME = /^Local network(?=$| \()/;

/** Returns a network's name for display. A devnet's name is a description, so it is translated, unlike other names. */
export function formatNetworkName({ name }: Pick<Network, "name">): string {
  return name.replace(DEVNET_NAME, messages.local);
}
