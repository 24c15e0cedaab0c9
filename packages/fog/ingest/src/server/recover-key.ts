/**
 * A new enclave, a microcode update or another machine cannot unseal the saved ingress key. While that key is
 * outstanding, the server either obtains it from a peer or fails to start and leaves the state file unchanged. A
 * rollout therefore stops at its first server, any release can be rolled back to, and the overseer, which acts only if
 * every server responds, does not report the key as lost.
 */
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { Logger } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { IngestError } from "../error.ts";
import type { TrustedHalf } from "./enclave-handle.ts";
import { hasKey, IngestPeer } from "./ingest-peer.ts";
import type { IngestServerOptions } from "./ingest-server-options.ts";
import { type KeyRecordsOptions, syncKeyRecords } from "./key-records.ts";
import { readPeer } from "./peer-set.ts";
import type { SavedState, StateFile } from "./state-file.ts";

interface RecoverKeyOptions
  extends Pick<
    IngestServerOptions,
    "localNodeId" | "peers" | "adminToken" | "database" | "discardsUnusableKey" | "signal"
  > {
  readonly enclave: TrustedHalf;
  readonly chain: KeyRecordsOptions["chain"];
  readonly file: StateFile;
  readonly saved: SavedState;
  readonly logger: Logger;
}

/**
 * Replaces a state file whose key the enclave cannot unseal, and keeps the old file as a backup. Returns the state to
 * continue from, or undefined if the key is no longer needed.
 *
 * @throws IngestError `IngressKeyUnavailable`; RecoveryError; the signal's reason
 */
export async function recoverKey(options: RecoverKeyOptions): Promise<SavedState | undefined> {
  const { enclave, file, saved, logger } = options;
  const key = saved.summary?.ingressPubkey?.data;
  if (key === undefined || options.discardsUnusableKey === true || !(await isNeeded(key, options))) {
    logger.warn({ file: file.path }, "cannot unseal the saved ingress key; starting with a new key");
    file.putAside();
    return undefined;
  }
  const peer = await fetchKey(key, options);
  const recovered = { ...saved, sealedIngressKey: enclave.keys.sealedIngressKey };
  const { summary, sealedIngressKey, ingressKeys, originId } = recovered;
  await file.backUp();
  await file.write({ summary, sealedIngressKey }, ingressKeys, originId);
  logger.warn({ peer: String(peer) }, "cannot unseal the saved ingress key; copied it from a peer");
  await enclave.refreshEvidence();
  return recovered;
}

/** Returns whether a key is outstanding, after writing back any key records that a restored database lacks. */
async function isNeeded(key: Uint8Array, options: RecoverKeyOptions): Promise<boolean> {
  const { saved, database, chain, logger, signal } = options;
  const state: KeyRecordsOptions["state"] = {
    ingressKeys: saved.ingressKeys,
    originId: saved.originId,
    outstandingKeys: undefined,
    // The state file must not change yet.
    save: async () => undefined,
  };
  await syncKeyRecords({ state, database, chain, logger }, signal);
  return state.outstandingKeys?.has(bytesToHex(key)) ?? true;
}

/** Installs the key from the first peer that supplies it, and returns that peer. */
async function fetchKey(key: Uint8Array, options: RecoverKeyOptions): Promise<ServiceUri> {
  const { enclave, file, saved, localNodeId, peers = [], adminToken, signal } = options;
  const known = [...(saved.summary?.peers ?? []), ...peers].map(readPeer);
  const others = new Map(known.map((uri) => [uri.responderId, uri]));
  others.delete(localNodeId);
  const failures: string[] = [];
  for (const uri of others.values()) {
    signal?.throwIfAborted();
    using peer = new IngestPeer(uri, enclave.calls, adminToken);
    try {
      if (hasKey(await peer.status(), key)) {
        await peer.takeIngressKey((message) => enclave.installIngressKey(message));
      }
      if (equalBytes(enclave.keys.ingressPublicKey, key)) return uri;
      failures.push(`${uri} has another key`);
    } catch (error) {
      failures.push(reasonOf(error));
    }
  }
  throw new IngestError(
    "IngressKeyUnavailable",
    `cannot unseal the published ingress key ${bytesToHex(key)} in ${file.path}, and no peer supplied it ` +
      `(${failures.join("; ") || "this server has no peers"}). The file is unchanged. Keep the other ingest servers running. ` +
      "If the enclave has changed, start the previous release and follow docs/upgrading.md. " +
      "If the machine or its microcode has changed, follow docs/operators/sgx.md",
  );
}
