import { bytesToHex } from "@mobilecoin-ts/crypto";
import { notesShape } from "../vault/records/note-records.ts";
import { VaultRecord } from "../vault/records/vault-record.ts";
import type { Vault } from "../vault/vault.ts";
import type { Notes } from "./session.ts";

export interface OpenNotes extends Notes {
  /** Reloads changes made by other tabs. */
  readonly refresh: (changedKind?: string) => Promise<void>;
}

/** Returns the note key that stores the user's name for an address known only by its short hash, in hex. */
export function noteOfAddress(addressHash: string): string {
  return `address ${addressHash}`;
}

/** Returns the key for the copy of a pending payment's note, which a wallet without the journal finds by the change output. */
export function formatChangeNoteKey(publicKey: Uint8Array): string {
  return `change ${bytesToHex(publicKey)}`;
}

export async function openNotes(vault: Vault): Promise<OpenNotes> {
  const stored = await VaultRecord.open(vault, "notes", notesShape, new Map<string, string>());
  return {
    all: stored.value,
    set: (id, note) =>
      stored.change((current) => {
        const notes = new Map(current);
        if (note.trim() === "") notes.delete(id);
        else notes.set(id, note.trim());
        return notes;
      }),
    refresh: (changedKind) => stored.refresh(changedKind),
  };
}
