/** Reads what a host's state files say about their keys, without unsealing or changing them. */
import { readFileSync } from "node:fs";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { isOutstanding } from "@mobilecoin-ts/fog-ingest";
import { StateFile } from "@mobilecoin-ts/fog-ingest/internal";
import type { IngressKeyRecord } from "@mobilecoin-ts/recovery";
import { findKey } from "@mobilecoin-ts/recovery/internal";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import type { IngestSlots } from "./ingest-slots.ts";

export interface SealedKey {
  readonly slot: number;
  /** The ingress public key, in hex. */
  readonly key: string;
  /** The id of the enclave that sealed the key. */
  readonly enclave: string;
  /** A `needed` key has blocks to scan, or the database has lost its record. A `spare` key was never registered. */
  readonly use: "needed" | "finished" | "spare";
}

/** Returns the keys, starting with the newest slot. Calls `onUnreadable` for a file that it cannot decode. */
export function listSealedKeys(
  slots: IngestSlots,
  records: readonly IngressKeyRecord[],
  enclaveId: string,
  onUnreadable: (file: string, error: unknown) => void,
): SealedKey[] {
  return slots
    .list()
    .reverse()
    .flatMap((slot): SealedKey | [] => {
      const file = slots.findStateFile(slot);
      try {
        const saved = new StateFile(file).read();
        const key = slots.running.get(slot)?.ingressPublicKey ?? saved?.summary?.ingressPubkey?.data;
        if (key === undefined) return [];
        // A file from a separate server names no enclave. Ingest leaves it unchanged if it cannot unseal it.
        const enclave = pathExists(`${file}.enclave`)
          ? readFileSync(`${file}.enclave`, "utf8").trim()
          : enclaveId;
        const sealed = { slot, key: bytesToHex(key), enclave };
        const record = findKey(records, key);
        if (record !== undefined) return { ...sealed, use: isOutstanding(record) ? "needed" : "finished" };
        return { ...sealed, use: findKey(saved?.ingressKeys ?? [], key) === undefined ? "spare" : "needed" };
      } catch (error) {
        onUnreadable(file, error);
        return [];
      }
    });
}

export function recordEnclave(slots: IngestSlots, slot: number, enclaveId: string): void {
  writeFileAtomicallySync(`${slots.findStateFile(slot)}.enclave`, `${enclaveId}\n`);
}
