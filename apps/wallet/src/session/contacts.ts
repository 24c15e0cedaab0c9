import type { PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";
import { computed } from "@preact/signals";
import type { Contact } from "../vault/records/contact-records.ts";
import { contactsSchema } from "../vault/records/contact-records.ts";
import { type VaultData, VaultRecord } from "../vault/records/vault-record.ts";
import type { Contacts } from "./session.ts";

/** Thrown when an address already belongs to a contact. */
export class DuplicateContactError extends Error {
  override readonly name = "DuplicateContactError";
  readonly contact: Contact;

  constructor(contact: Contact) {
    super(`this address is already saved as ${contact.name}`);
    this.contact = contact;
  }
}

export interface OpenContacts extends Contacts {
  /** Returns addresses by contact id, which the wallet uses to authenticate sender memos. */
  readonly addresses: (reader: CodeReader) => Promise<ReadonlyMap<string, PublicAddress>>;
  /** Reloads changes made by other tabs. */
  readonly refresh: (changedKind?: string) => Promise<void>;
}

type CodeReader = Pick<PageWallet, "readCode" | "encodePrintable">;

/** Opens the contact list. `reader` returns a wallet whose worker parses codes. */
export async function openContacts(vault: VaultData, reader: () => CodeReader): Promise<OpenContacts> {
  const record = await VaultRecord.open(vault, "people", contactsSchema, []);
  const all = computed(() => record.value.value.toSorted((a, b) => a.name.localeCompare(b.name)));
  const byHash = computed(() => new Map(all.value.map((contact) => [contact.addressHash, contact])));
  const addressCache = new Map<string, PublicAddress>();
  return {
    all,
    byAddressHash: (hash) => byHash.value.get(hash),
    add: async ({ name, code: input, isVerified = false, note = "" }) => {
      const { address, addressHash } = await readAddress(reader(), input);
      const hash = bytesToHex(addressHash);
      const code = await reader().encodePrintable({ kind: "publicAddress", address });
      const contact: Contact = { id: crypto.randomUUID(), name, code, addressHash: hash, isVerified, note };
      // Check the stored list, because another tab may have just saved the same address.
      await record.change((current) => {
        const duplicate = current.find((saved) => saved.addressHash === hash);
        if (duplicate !== undefined) throw new DuplicateContactError(duplicate);
        return [...current, contact];
      });
      return contact;
    },
    change: (id, change) =>
      record.change((current) =>
        current.map((contact) => (contact.id === id ? { ...contact, ...change } : contact)),
      ),
    remove: (id) => record.change((current) => current.filter((contact) => contact.id !== id)),
    addresses: async (codeReader) => {
      const addresses = new Map<string, PublicAddress>();
      for (const { id, code } of all.value) {
        const address = addressCache.get(id) ?? (await readAddress(codeReader, code)).address;
        addressCache.set(id, address);
        addresses.set(id, address);
      }
      return addresses;
    },
    refresh: (changedKind) => record.refresh(changedKind),
  };
}

async function readAddress(
  reader: CodeReader,
  text: string,
): Promise<{ readonly address: PublicAddress; readonly addressHash: Uint8Array }> {
  const content = await reader.readCode(text);
  if (content.kind === "publicAddress") return content;
  if (content.kind === "paymentRequest") return { ...content, address: content.request.address };
  throw new RangeError("this code does not contain an address");
}
