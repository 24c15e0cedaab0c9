/**
 * Proves that a backup of a host with simulated enclaves can restore its ingress keys, by unsealing them with the
 * backup's own sealing key. On SGX, the CPU has that key, so no backup does.
 */

import { posix } from "node:path";
import { bytesToHex, hexToBytes } from "@mobilecoin-ts/crypto";
import { deriveSealKey, unseal } from "@mobilecoin-ts/enclave/internal";
import { decodeStateFile } from "@mobilecoin-ts/fog-ingest/internal";
import { programNamed } from "../../enclaves/programs.ts";
import { UserError } from "../../user-error.ts";
import type { SiteFiles } from "../config/site-files.ts";
import type { Entries } from "./archive.ts";
import { nameEntry } from "./entry-paths.ts";
import { hasIngressKey } from "./lost-keys.ts";
import { STATE_FILE } from "./own-files.ts";

/** The purpose with which the ingest enclave derives its sealing key. */
const PURPOSE = "ingress key";
const SEAL_ROOT_LENGTH = 32;
const MEASUREMENT = /^[\da-f]{64}$/;

type NamedState = ReturnType<typeof decodeStateFile> & { readonly name: string };

/**
 * Checks that the sealing key opens each of the host's keys that is in use, and at least one key. Other files may predate
 * a replacement of the sealing key, after which the host has copied the ingress key again.
 *
 * @param path The backup's name, for the error.
 * @throws UserError
 */
export async function requireSealingKey(entries: Entries, files: SiteFiles, path: string): Promise<void> {
  const isSimulated = entries.has(nameEntry(files.directory, files.attestation));
  if (!isSimulated || !hasIngressKey(entries, files)) return;
  const reject = (problem: string) =>
    new UserError(`${files.sealRoot} ${problem}, so ${path} cannot restore this host's ingress keys`, {
      advice: "copy that file from an earlier backup; see Lost keys in docs/operators/fog-replace-host.md",
    });
  const root = entries.get(nameEntry(files.directory, files.sealRoot))?.bytes;
  if (root?.length !== SEAL_ROOT_LENGTH) throw reject("is missing or damaged");

  const states = listStates(entries, nameEntry(files.directory, files.keys));
  const opened = new Set<string>();
  for (const state of states)
    if (canUnseal(new Uint8Array(root), await findEnclave(entries, state.name), state))
      opened.add(nameKey(state));

  const isInUse = (key: string) => {
    const records = states
      .flatMap(({ ingressKeys }) => ingressKeys)
      .filter(({ ingressPublicKey }) => bytesToHex(ingressPublicKey) === key);
    return records.length > 0 && records.every(({ retired, lost }) => !retired && !lost);
  };
  const closed = states.filter((state) => !opened.has(nameKey(state)));
  const needed = opened.size === 0 ? closed : closed.filter((state) => isInUse(nameKey(state)));
  if (needed.length > 0) throw reject(`does not open ${needed.map(({ name }) => name).join(", ")}`);
}

function listStates(entries: Entries, directory: string): NamedState[] {
  return [...entries].flatMap(([name, { bytes }]) => {
    if (!bytes || posix.dirname(name) !== directory || !STATE_FILE.test(posix.basename(name))) return [];
    try {
      return { ...decodeStateFile(new Uint8Array(bytes), name), name };
    } catch {
      // A damaged file proves nothing about the sealing key, and the host's status reports it.
      return [];
    }
  });
}

function nameKey({ summary, sealedIngressKey }: NamedState): string {
  return bytesToHex(summary?.ingressPubkey?.data ?? sealedIngressKey);
}

/** Returns the measurement of the enclave that has sealed a state file. A separate server's file names none. */
async function findEnclave(entries: Entries, name: string): Promise<Uint8Array> {
  const recorded =
    entries
      .get(`${name.replace(/\.bak[.\d]*$/, "")}.enclave`)
      ?.bytes?.toString()
      .trim() ?? "";
  if (MEASUREMENT.test(recorded)) return hexToBytes(recorded);
  return (await (await programNamed("fog-ingest")).identity()).mrEnclave;
}

function canUnseal(root: Uint8Array, mrEnclave: Uint8Array, { sealedIngressKey }: NamedState): boolean {
  try {
    unseal({ sealKey: (purpose) => deriveSealKey(root, mrEnclave, purpose) }, PURPOSE, sealedIngressKey).fill(
      0,
    );
    return true;
  } catch {
    // The caller reports the file if its key is needed.
    return false;
  }
}
