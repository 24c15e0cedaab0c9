import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { MetricsRegistry } from "@mobilecoin-ts/service";
import type { TrustedHalf } from "./enclave-handle.ts";
import type { ServerState } from "./server-state.ts";
import type { Standby } from "./standby.ts";

/**
 * Exports whether this server holds and could take over each outstanding key, and how many keys can be published, until
 * the result is disposed. Every server lists every key, so that a key that no server holds has a sum of 0.
 *
 * @param server The responder id, which distinguishes servers that share a registry.
 */
export function exportKeyMetrics(
  registry: MetricsRegistry,
  server: string,
  state: Pick<ServerState, "outstandingKeys" | "ingressKeys">,
  enclave: { readonly keys: Pick<TrustedHalf["keys"], "ingressPublicKey"> },
  standby: Pick<Standby, "obstacle">,
): Disposable {
  let isClosed = false;
  const listKeys = () => {
    const held = bytesToHex(enclave.keys.ingressPublicKey);
    // Until the database has responded, the server's own key may be a published one.
    const keys = isClosed ? [] : [...(state.outstandingKeys ?? [held])];
    return keys.map((key) => ({
      ingress_key: key,
      server,
      reason: key === held ? standby.obstacle : "noKey",
    }));
  };
  let holdings = listKeys();
  let takeovers = listKeys();
  registry.gauge({
    name: "fog_ingest_key_held",
    help: "For each ingress key that still has blocks to scan, 1 if this server holds the key and 0 otherwise. Until it reaches its database, a server reports only its own key.",
    labels: ["ingress_key", "server"],
    collect(gauge) {
      for (const { ingress_key } of holdings) gauge.remove({ ingress_key, server });
      holdings = listKeys();
      for (const { ingress_key, reason } of holdings)
        gauge.set({ ingress_key, server }, reason === "noKey" ? 0 : 1);
    },
  });
  registry.gauge({
    name: "fog_ingest_can_take_over",
    help: "For each ingress key that still has blocks to scan, 1 if this server is a backup that could take over now. `reason` is then `none`, and otherwise `active` or an obstacle that the alert NoIngestBackup explains. If no server uses automatic failover, a current backup with the key reports 1.",
    labels: ["ingress_key", "server", "reason"],
    collect(gauge) {
      for (const labels of takeovers) gauge.remove(labels);
      takeovers = listKeys();
      for (const labels of takeovers) gauge.set(labels, labels.reason === "none" ? 1 : 0);
    },
  });
  registry.gauge({
    name: "fog_ingest_publishable_keys",
    help: "Number of ingress keys that are neither retired nor lost. It is absent until the first activation.",
    labels: ["server"],
    collect(gauge) {
      const keys = isClosed || state.outstandingKeys === undefined ? [] : state.ingressKeys;
      if (keys.length === 0) gauge.remove({ server });
      else gauge.set({ server }, keys.filter(({ retired, lost }) => !retired && !lost).length);
    },
  });
  return {
    [Symbol.dispose]() {
      isClosed = true;
    },
  };
}
