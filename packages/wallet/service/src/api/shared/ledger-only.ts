/**
 * The allowlists of a service that runs with `--ledger-only`. Its callers are the public, so an entry must not use a
 * wallet, accept a secret, store anything or send a transaction. Everything else is excluded, including all REST routes.
 */

const ALLOWED = {
  /** Method names of both JSON-RPC versions. full-service serves these without `--wallet-db`. */
  jsonRpc: new Set([
    "check_b58_type",
    "get_block",
    "get_blocks",
    "get_network_status",
    "get_recent_blocks",
    "get_token_metadata",
    "get_txo_block_index",
    "get_txo_membership_proofs",
    "sample_mixins",
    "search_ledger",
    "validate_proof_of_reserve_sci",
    "verify_address",
    "version",
  ]),
  grpc: new Set([
    "mobilecoind_api.MobilecoindAPI/GetBlock",
    "mobilecoind_api.MobilecoindAPI/GetBlockIndexByTxPubKey",
    "mobilecoind_api.MobilecoindAPI/GetBlockInfo",
    "mobilecoind_api.MobilecoindAPI/GetBlocksData",
    "mobilecoind_api.MobilecoindAPI/GetLatestBlock",
    "mobilecoind_api.MobilecoindAPI/GetLedgerInfo",
    "mobilecoind_api.MobilecoindAPI/GetMembershipProofs",
    "mobilecoind_api.MobilecoindAPI/GetMixins",
    "mobilecoind_api.MobilecoindAPI/GetNetworkStatus",
    "mobilecoind_api.MobilecoindAPI/GetTxOutResultsByPubKey",
    "mobilecoind_api.MobilecoindAPI/GetVersion",
  ]),
  gateway: new Set([
    "GET /ledger/blocks/:block",
    "GET /ledger/blocks/:block/header",
    "GET /ledger/local",
    "GET /tx-out/:key/block-index",
    "POST /tx-out/mixin",
    "POST /tx-out/proof-of-membership",
  ]),
} satisfies Record<string, ReadonlySet<string>>;

/** Returns whether a ledger-only service serves a method or route. */
export function isLedgerCall(api: keyof typeof ALLOWED, name: string): boolean {
  return ALLOWED[api].has(name);
}

/** Returns the message with which a ledger-only service rejects any other method or route. */
export function describeExcluded(name: string): string {
  return `${name} is not available, because this service runs with --ledger-only and has no wallet`;
}
