import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { findKey, greatest } from "@mobilecoin-ts/recovery/internal";
import { IngestError } from "../error.ts";
import { findRecordedWindow, readKeys } from "../procedures/keys.ts";
import type { IngestControllerOptions } from "./ingest-controller.ts";
import { syncKeyRecords } from "./key-records.ts";

/**
 * Reports a key as lost, with this server's ledger as the network's height. This takes three seconds, because only a
 * change in the database proves that a server is running.
 *
 * @throws IngestError `KeyInUse`, `LedgerNotSynced`, `WrongChain`; KeyChangeError; RecoveryError
 */
export async function reportLostKey(
  options: Pick<
    IngestControllerOptions,
    "state" | "enclave" | "backups" | "chain" | "database" | "blocks" | "logger"
  >,
  ingressPublicKey: Uint8Array,
): Promise<void> {
  const { state, enclave, backups, chain, database, blocks } = options;
  await syncKeyRecords(options);
  const record = findKey(await readKeys(database), ingressPublicKey);
  // A lost key has nothing left to protect, and its server stays active until the next block.
  if (record?.lost !== false) return database.reportLostIngressKey(ingressPublicKey);

  if (state.isActive && equalBytes(enclave.keys.ingressPublicKey, ingressPublicKey)) {
    throw keyInUse(ingressPublicKey, "this server");
  }
  const [peers, observed, reports] = await Promise.all([
    backups.probe(ingressPublicKey),
    database.coordination.observeKey(ingressPublicKey),
    database.reports(),
    chain.verify(),
  ]);
  // Peers that run the reference send no heartbeat.
  const peer = peers.find(({ isScanning }) => isScanning);
  if (peer !== undefined) throw keyInUse(ingressPublicKey, `peer ${peer.uri}`);

  const pending = (await blocks.pendingBlockCount?.()) ?? 0n;
  if (pending > 0n) {
    throw new IngestError(
      "LedgerNotSynced",
      `this server's ledger is ${pending} blocks behind, so the missed range would end too early; retry once it has caught up`,
    );
  }
  const expiryWindow = greatest(
    state.expiryWindow,
    findRecordedWindow(record, reports, record.publicKeyExpiry),
  );
  const network = { blockCount: await blocks.blockCount(), expiryWindow };
  await database.coordination.loseKey({ kind: "lose", ingressPublicKey, network, observed });
  await syncKeyRecords(options);
}

function keyInUse(key: Uint8Array, server: string): IngestError {
  return new IngestError(
    "KeyInUse",
    `the ingress key ${bytesToHex(key)} is not lost, because ${server} is scanning with it; list the keys with get-ingress-public-key-records --include-retired`,
  );
}
