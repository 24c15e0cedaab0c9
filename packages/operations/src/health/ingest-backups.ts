/** The queries that decide whether each outstanding ingress key has a backup that could take over now. */

import type { Advice } from "./advice.ts";
import { NETWORK, SERVER, selectGauge } from "./chain-queries.ts";
import { Query } from "./query.ts";
import type { Labels } from "./samples.ts";

export const TAKEOVER_METRIC = "fog_ingest_can_take_over";
export const KEY_HELD_METRIC = "fog_ingest_key_held";

/** The labels that identify an ingress key. */
export const KEY = [...NETWORK, "ingress_key"] as const;

/** The description and the fix for each `reason` that keeps an idle server from taking over. */
export const TAKEOVER_OBSTACLES: Readonly<Record<string, readonly [what: string, advice: Advice]>> = {
  noKey: [
    "the server does not hold the key",
    {
      code: "copyKey",
      text: "unless it belongs to the other cluster of a key rotation, copy the key with fog-ingest-client sync-keys-from-remote",
    },
  ],
  starting: ["the server is still starting", "wait, and read its log if this persists"],
  database: [
    "the server cannot use the recovery database",
    { code: "checkDatabase", text: "run mobilecoin doctor with the server's DATABASE_URL on its machine" },
  ],
  ledger: [
    "the server's ledger or watcher is behind",
    {
      code: "checkBlockSource",
      text: "check that ledger-sync and the watcher on its machine are running and current",
    },
  ],
  wrongChain: [
    "the server's ledger and the recovery database belong to different chains",
    { code: "matchNetwork", text: "correct the server's --ledger-db or DATABASE_URL" },
  ],
  activeHasNoLease: [
    "the active server has no lease, so its failure cannot be detected",
    { code: "investigate", text: "restart the active server with --automatic-failover" },
  ],
  backupHasNoLease: [
    "the active server uses automatic failover, but the backup does not",
    { code: "investigate", text: "restart the backup with --automatic-failover" },
  ],
};

const canTakeOver = Query.select(TAKEOVER_METRIC);
const keyHeld = Query.select(KEY_HELD_METRIC);
const holders = keyHeld.apply("==", 1);
const isIdle = selectGauge("fog_ingest", "mode_is_idle");

/** The servers that are scanning, each with its key. */
export const ACTIVE_HOLDERS = holders.and(selectGauge("fog_ingest", "mode_is_active").apply("==", 1), SERVER);

/**
 * The number of servers that hold each key. The reference's servers do not report their key, so the
 * result is empty while one of them is running.
 */
export const HOLDER_COUNTS = keyHeld
  .sumBy(...KEY)
  .unless(selectGauge("fog_ingest", "mode").unless(keyHeld, SERVER), NETWORK);

/** The servers that could take over now, each with its key. */
export const READY_BACKUPS = canTakeOver.apply("==", 1);

/**
 * The keys that have a single holder or no ready backup, or else the networks without an idle server. The result names no
 * server and no reason, because a backup that keeps restarting would then restart the alert's timer.
 */
export const KEYS_WITHOUT_BACKUP = HOLDER_COUNTS.apply("==", 1)
  .or(HOLDER_COUNTS.apply(">", 1).unless(READY_BACKUPS, KEY))
  .or(isIdle.sumBy(...NETWORK).apply("==", 0), NETWORK);

/** The idle servers that hold one of those keys but could not take over. */
export const BLOCKED_BACKUPS = Query.select(TAKEOVER_METRIC, { reason: { noneOf: ["none", "active"] } })
  .and(holders, [...SERVER, "ingress_key"])
  .and(KEYS_WITHOUT_BACKUP, KEY);

/** Returns the description of a series of `BLOCKED_BACKUPS`, and the fix if its reason is known. */
export function explainBlockedBackup({ reason = "", ingress_key }: Labels): {
  what: string;
  advice: Advice | undefined;
} {
  const [what, advice] = TAKEOVER_OBSTACLES[reason] ?? [reason];
  return { what: `this backup cannot take over ingress key ${ingress_key}: ${what}`, advice };
}
