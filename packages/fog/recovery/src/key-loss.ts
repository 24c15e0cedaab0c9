import { ingressKeyStatus, reportMissedBlocks, type SavedIngressKey } from "./ingress-keys.ts";
import { type Sql, toBigint } from "./sql.ts";

/** A lost ingress key, with the latest expiry that it may have had. */
export type KeyLoss = Pick<SavedIngressKey, "ingressPublicKey" | "startBlock" | "publicKeyExpiry">;

/**
 * Marks keys as lost in one transaction, so that no view store passes a block before its missed range is stored. The
 * expiry is stored with each key, so ingest servers write the same ranges back after another restore.
 */
export function markKeysLost(sql: Sql, losses: readonly KeyLoss[]): Promise<void> {
  return sql.transaction(async (queries) => {
    const marked: Uint8Array[] = [];
    // Lock all keys before the events, in the same order as the transactions that report a single key.
    for (const { ingressPublicKey, startBlock, publicKeyExpiry } of losses) {
      const changed = await queries.query(
        `INSERT INTO ingress_keys AS stored (ingress_public_key, start_block, pubkey_expiry, lost)
         VALUES ($1, $2, $3, true)
         ON CONFLICT (ingress_public_key) DO UPDATE SET pubkey_expiry = greatest(stored.pubkey_expiry, $3), lost = true
         WHERE NOT stored.lost RETURNING lost`,
        ingressPublicKey,
        toBigint(startBlock),
        toBigint(publicKeyExpiry),
      );
      if (changed.length > 0) marked.push(ingressPublicKey);
      await queries.query("DELETE FROM reports WHERE ingress_public_key = $1", ingressPublicKey);
    }
    for (const key of marked) {
      const status = await ingressKeyStatus(queries, key);
      if (status !== undefined) await reportMissedBlocks(queries, key, status);
    }
  });
}
