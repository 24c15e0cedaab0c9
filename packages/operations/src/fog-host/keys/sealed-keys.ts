/** Reads what a host's state files say about their keys, without unsealing or changing them. */
import { readFileSync } from "node:fs";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { IngestClient, isOutstanding } from "@mobilecoin-ts/fog-ingest";
import { StateFile } from "@mobilecoin-ts/fog-ingest/internal";
import type { IngressKeyRecord } from "@mobilecoin-ts/recovery";
import { findKey } from "@mobilecoin-ts/recovery/internal";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { SiteError } from "../error.ts";
import { nameIngestServer } from "../ports/private-port.ts";
import { createLoopbackUri } from "../servers/client-servers.ts";
import type { IngestSlots } from "./ingest-slots.ts";

const PROBE_TIMEOUT_MS = 5_000;

export interface SealedKey {
  readonly slot: number;
  /** The ingress public key, in hex. */
  readonly key: string;
  /** The id of the enclave that sealed the key. */
  readonly enclave: string;
  /** A `needed` key has blocks to scan, or the database has lost its record. A `spare` key was never registered. */
  readonly use: "needed" | "finished" | "spare";
}

export interface EnclaveSettings {
  /** This host's private address. */
  readonly address: string;
  /** The id of this release's ingest enclave. */
  readonly enclaveId: string;
  /** The loopback port at which the previous release's ingest server runs during an upgrade. */
  readonly previousPort: number;
  /** The admin port of that server, whose metrics this host includes in its own. */
  readonly previousAdminPort: number;
  /** Returns the steps of an upgrade, which start that server. */
  readonly describeUpgrade: (stateFile: string, localNodeId: string) => string;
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

/**
 * Checks that the previous release's ingest server holds the needed key that another enclave has sealed, if there is one.
 *
 * @throws SiteError `EnclaveChanged`
 */
export async function requirePreviousServer(
  slots: IngestSlots,
  keys: readonly SealedKey[],
  settings: EnclaveSettings,
): Promise<void> {
  const { address, enclaveId, previousPort, describeUpgrade } = settings;
  const foreign = keys.filter(({ use, enclave }) => use === "needed" && enclave !== enclaveId);
  const [first] = foreign;
  if (first === undefined) return;
  const file = slots.findStateFile(first.slot);
  const problem = `the ingest enclave has changed, so this release cannot unseal the ingress key in ${file}, which is unchanged`;
  if (foreign.some(({ key }) => key !== first.key)) {
    const advice =
      "run the previous release until fog status shows that its rotation is complete, and then upgrade";
    throw new SiteError("EnclaveChanged", problem, advice);
  }

  const signal = AbortSignal.timeout(PROBE_TIMEOUT_MS);
  using client = new IngestClient(createLoopbackUri("fogIngest", previousPort), { retrySeconds: 0, signal });
  // A server that does not respond is reported below.
  const held = (await client.status().catch(() => undefined))?.ingressPubkey?.data;
  if (held !== undefined && bytesToHex(held) === first.key) return;
  throw new SiteError(
    "EnclaveChanged",
    problem,
    describeUpgrade(file, nameIngestServer(address, first.slot)),
  );
}
