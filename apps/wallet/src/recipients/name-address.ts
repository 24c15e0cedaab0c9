import type { Network } from "@mobilecoin-ts/sdk/worker";
import { listTestRecipients } from "./test-recipient.ts";

/** Returns the text that lists show for an address that is not a contact's: a test recipient's name, or the address's ends. */
export function nameAddress(address: string, network: Network): string {
  const known = listTestRecipients(network).find(({ code }) => code === address);
  return known?.name ?? `${address.slice(0, 4)}…${address.slice(-4)}`;
}
