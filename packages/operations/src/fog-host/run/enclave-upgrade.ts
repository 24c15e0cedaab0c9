import { identifyEnclave } from "../config/site-enclaves.ts";
import type { EnclaveSettings } from "../keys/sealed-keys.ts";
import type { PartSettings } from "./part-context.ts";

/** Returns this release's ingest enclave, and how to replace a key that another one has sealed. */
export async function describeIngestEnclave(settings: PartSettings): Promise<EnclaveSettings> {
  return {
    address: settings.peerAddress,
    enclaveId: await identifyEnclave(settings, "ingest"),
    ...findPreviousPorts(settings),
    describeUpgrade: (stateFile, localNodeId) => listSteps(settings, stateFile, localNodeId).join("\n  "),
  };
}

/** Derives the ports from the admin port, so that they differ between hosts on one machine. */
function findPreviousPorts({ admin: { port } }: PartSettings) {
  const step = port < 60_000 ? 1_000 : -1_000;
  return { previousPort: port + step, previousAdminPort: port + 2 * step };
}

function listSteps(settings: PartSettings, stateFile: string, localNodeId: string): string[] {
  const { files, database, enclaves, capacities } = settings;
  if (database === undefined) {
    return [
      "a trial cannot change its enclave; run the previous release, or start a new trial in another directory",
    ];
  }
  const { previousPort, previousAdminPort } = findPreviousPorts(settings);
  const { gramineManifest, ...enclave } = enclaves.ingest;
  const flags = Object.entries({
    stateFile,
    localNodeId,
    peers: `insecure-igp://${localNodeId}/`,
    clientListenUri: `insecure-fog-ingest://127.0.0.1:${previousPort}/`,
    adminListenUri: `insecure-mca://127.0.0.1:${previousAdminPort}/`,
    peerListenUri: "insecure-igp://127.0.0.1:0/",
    ledgerDb: files.ledger,
    watcherDb: files.watcher,
    userCapacity: capacities.ingest.userCapacity,
    ...enclave,
  }).map(
    ([name, value]) =>
      `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)} ${quote(`${value}`)}`,
  );
  if (gramineManifest !== undefined) flags.push('--gramine-manifest "$OLD_MANIFEST"');
  return [
    "To upgrade without missing a payment:",
    `1. Publish ${files.wallets}, which now trusts both releases. Run the previous release until wallets have it.`,
    "   To switch back to it, run install.sh with its package.",
    "2. On one host at a time, stop fog run, and keep the previous release's ingest server running instead.",
    `   Set OLD to that release's mobilecoin command, and DATABASE_URL to the database in ${files.config}.`,
    "   install.sh keeps that command at PREFIX/lib/mobilecoin/releases/VERSION/bin/mobilecoin.mjs.",
    ...(gramineManifest === undefined ? [] : ["   Set OLD_MANIFEST to that release's ingest manifest."]),
    `     MC_AUTOMATIC_FAILOVER=true "$OLD" fog-ingest-server ${flags.join(" ")}`,
    `   Once it listens on 127.0.0.1:${previousPort}, start this release's fog run beside it. No server responded there just now.`,
    "3. On one host, run: mobilecoin fog rotate",
    "4. Stop the previous release's ingest servers once fog status no longer shows the rotation.",
  ];
}

function quote(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}
