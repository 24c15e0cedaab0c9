import { useConversation } from "@mobilecoin-ts/client/react";
import type { Chat as Payments } from "@mobilecoin-ts/client/react-native";
import type { Contact } from "../chat/backend";

/** Returns the address messages in a user's profile, which every conversation with that user needs. */
export function listProfileMessages({ name, profile }: Contact) {
  return profile.map((text, index) => ({ id: `/profile/${name}/${index}`, author: name, text }));
}

/** Returns whether contacts pay this wallet, or undefined until the user's profile has been read. */
export function useIsAddressShared(payments: Payments | undefined, me: Contact): boolean | undefined {
  // Names contain no slash, so this is not the id of a real conversation. A new profile gets a new id, so that the result
  // is never that of an older one.
  return useConversation(payments, `/profile/${me.profile.length}`, listProfileMessages(me))?.isAddressShared;
}

/** Returns each contact's proven addresses, even if the user has not opened their conversation. */
export function useContactAddresses(payments: Payments | undefined, contacts: readonly Contact[]) {
  useConversation(payments, "/contacts", contacts.flatMap(listProfileMessages));
  return payments?.contacts;
}
