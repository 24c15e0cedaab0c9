import { Code, ConnectError, createClient, type Transport } from "@connectrpc/connect";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { isOutstanding } from "@mobilecoin-ts/fog-ingest";
import { IngestControllerMode } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { AccountIngestAPI } from "@mobilecoin-ts/wire/gen/ingest_pb";
import { TAKEOVER_METRIC } from "../health/ingest-backups.ts";
import { CHECK_BLOCK_SOURCE, CHECK_DATABASE } from "./check-fog.ts";
import type { Findings } from "./findings.ts";
import type { ServerCheck, ServerState } from "./server-check.ts";

/** Reads an ingest server's status and keys. Only an active server has a height, because an idle one scans no blocks. */
export async function queryFogIngest(check: ServerCheck, transport: Transport): Promise<ServerState> {
  const { mode, nextBlockIndex, ingressPubkey } = await createClient(AccountIngestAPI, transport).getStatus(
    {},
  );
  const key = bytesToHex(ingressPubkey?.data ?? new Uint8Array(0));
  const publishedKeys = await readPublishedKeys(check, transport);
  if (publishedKeys.length > 0 && !publishedKeys.includes(key)) reportMissingKey(check);
  const ingest = { isActive: mode === IngestControllerMode.Active, key, publishedKeys };
  if (!ingest.isActive) return { ingest };
  const advice = `${CHECK_BLOCK_SOURCE}, and that it can reach the recovery database`;
  return { ingest, height: { subject: "Fog ingest", blockCount: nextBlockIndex, advice } };
}

/** Returns the keys that still have blocks to scan, or an empty list after recording a failure. */
async function readPublishedKeys({ findings, about }: ServerCheck, transport: Transport): Promise<string[]> {
  try {
    const { records } = await createClient(AccountIngestAPI, transport).getIngressKeyRecords({
      shouldIncludeRetiredKeys: true,
    });
    return records
      .filter((record) =>
        isOutstanding({
          ...record,
          publicKeyExpiry: record.pubkeyExpiry,
          // The API reports 0 for a key that has not scanned a block.
          lastScannedBlock: record.lastScannedBlock === 0n ? undefined : record.lastScannedBlock,
        }),
      )
      .map(({ ingressPublicKey }) => bytesToHex(ingressPublicKey?.data ?? new Uint8Array(0)));
  } catch (error) {
    if (ConnectError.from(error).code === Code.Unimplemented) {
      findings.skip(`whether ${about} holds the published ingress key, because it does not list the keys`);
    } else {
      findings.problem(
        about,
        "the server cannot read the ingress keys from the recovery database",
        CHECK_DATABASE,
      );
    }
    return [];
  }
}

/** Records that an ingest server holds none of the keys that still have blocks to scan. */
export function reportMissingKey({ findings, about }: ServerCheck): void {
  findings.problem(about, "the server does not hold a published ingress key, so it is not a backup", {
    code: "copyKey",
    text: "keep the other ingest servers running, and copy the key with fog-ingest-client sync-keys-from-remote; during a key rotation, activate the new cluster or remove the finished one instead",
  });
}

/** Records the keys for which no backup reported whether it could take over. */
export function reportUncheckedBackups(findings: Findings, states: readonly ServerState[]): void {
  const reports = states
    .flatMap(({ samples = [] }) => samples)
    .filter(({ name }) => name === TAKEOVER_METRIC);
  const keys = states.flatMap(
    ({ ingest, heldKeys }) => ingest?.publishedKeys ?? [...(heldKeys?.keys() ?? [])],
  );
  for (const key of new Set(keys)) {
    const reasons = reports
      .filter(({ labels }) => labels.ingress_key === key)
      .map(({ labels }) => labels.reason);
    if (reasons.every((reason) => reason === "active" || reason === "noKey"))
      findings.skip(
        `whether a backup could take over ingress key ${key}, because only a backup's admin port reports that, and none did`,
      );
  }
}

/** Checks that each published key has one active server and a backup. */
export function compareIngestServers(
  findings: Findings,
  results: readonly { readonly about: string; readonly state: ServerState }[],
): void {
  const servers = results.flatMap(({ about, state }) =>
    state.ingest === undefined ? [] : { ...state.ingest, about },
  );
  const idle = servers.filter(({ isActive }) => !isActive);
  const active = servers.filter(({ isActive }) => isActive);
  if (active.length > 1) {
    findings.warning(
      active.map(({ about }) => about).join(", "),
      "several ingest servers are active, which is intended only while you rotate the ingress key",
      "if they share a key, all but one become idle at the next block; list every server in the others' --peers",
    );
  }
  if (idle.length > 0 && active.length === 0) {
    findings.warning(
      idle.map(({ about }) => about).join(", "),
      "none of the given ingest servers is active, so Fog users receive no payments unless another one is",
      "pass the active server's URI too; if there is none, read the servers' logs, then run: mobilecoin fog-ingest-client activate",
    );
  }
  // Metrics show only whether a key has a holder, because a server's admin and client ports cannot be matched.
  const reported = results.flatMap(({ state }) => [...(state.heldKeys ?? [])]);
  const held = new Set(reported.filter(([, isHeld]) => isHeld).map(([key]) => key));
  const unheld = reported.map(([key]) => key).filter((key) => !held.has(key));
  for (const published of new Set([...servers.flatMap(({ publishedKeys }) => publishedKeys), ...unheld])) {
    const about = `ingress key ${published}`;
    const holders = servers.filter(({ key }) => key === published);
    if (holders.length === 0) {
      if (held.has(published)) continue;
      findings.problem(
        about,
        "none of the given ingest servers holds this published key, and Fog view waits for its blocks",
        "pass the URIs of all ingest servers; if none has the key, follow docs/operators/fog-server-recovery.md#recover-from-a-lost-key",
      );
      continue;
    }
    if (holders.length === 1) {
      findings.warning(
        about,
        "only one of the given ingest servers holds this published key",
        "pass the URIs of all ingest servers; if there is no backup, add one before you restart or update that server",
      );
    }
    if (active.length > 0 && !holders.some(({ isActive }) => isActive)) {
      findings.warning(
        about,
        "none of the given ingest servers is scanning with this published key, and Fog view waits for its blocks",
        `unless another server is, activate one of: ${holders.map((holder) => holder.about).join(", ")}`,
      );
    }
  }
}
