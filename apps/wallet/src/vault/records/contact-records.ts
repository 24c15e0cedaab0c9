import { bool, list, type Shape, struct, text, withDefault } from "@mobilecoin-ts/documents";

export interface Contact {
  readonly id: string;
  readonly name: string;
  /** Their address, as a printable code. */
  readonly code: string;
  /** The short address hash that identifies the contact in memos, as 32 hex digits. */
  readonly addressHash: string;
  /** Whether both parties have verified the address by reading it aloud. */
  readonly isVerified: boolean;
  readonly note: string;
}

export const contactsSchema: Shape<readonly Contact[]> = list(
  struct<Contact>({
    id: ["id", text],
    name: ["name", text],
    code: ["code", text],
    addressHash: ["address_hash", text],
    isVerified: ["is_verified", withDefault(bool, () => false)],
    note: ["note", withDefault(text, () => "")],
  }),
);
