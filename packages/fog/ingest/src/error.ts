import { CodedError } from "@mobilecoin-ts/runtime";

/**
 * The reason that an ingest operation failed. The names follow the protocol (06 section 3). The list in
 * docs/reference/fog-alerts.md is generated from these comments, in which each message tag quotes a part of an error's text.
 */
export type IngestErrorCode =
  /**
   * The enclave is not initialized.
   * @message the enclave is not initialized
   * @remedy Restart the server, and report the error as a bug.
   */
  | "NotInit"
  /**
   * The enclave is already initialized.
   * @message the enclave is already initialized
   * @remedy Restart the server, and report the error as a bug.
   */
  | "AlreadyInit"
  /**
   * Another operation is using the enclave's keys.
   * @message the enclave is scanning outputs
   * @remedy Retry the command.
   */
  | "InvalidState"
  /**
   * A key is invalid.
   * @message invalid ingress private key
   * @remedy Keep the state file, and copy the key from another server with `sync-keys-from-remote`.
   */
  | "Key"
  /**
   * A block contains malformed data.
   * @message in the batch for block
   * @remedy Run `mobilecoin ledger verify` on the server's ledger. If it fails, sync a new copy.
   */
  | "InvalidBlockData"
  /**
   * A batch has more outputs than the user table can hold.
   * @message outputs does not fit in a table of
   * @remedy Restart the server with a larger `--user-capacity` or a smaller `--max-transactions`.
   */
  | "ChunkTooBig"
  /**
   * The oblivious map that holds the search key counters has failed.
   * @message the enclave's user table is broken
   * @remedy Restart the server. No record is lost. If it happens again, check the machine's memory and report a bug.
   */
  | "UserTableBroken"
  /**
   * The operation requires an idle server.
   * @message not allowed unless server is idle
   * @remedy Check the server's mode with `get-status`, and send the command to an idle server.
   */
  | "ServerNotIdle"
  /**
   * The public key expiry window cannot be reduced while the server is active.
   * @message Cannot reduce pubkey_expiry_window
   * @remedy Set the smaller window on an idle backup, and fail over to it.
   */
  | "CannotReducePubkeyExpiry"
  /**
   * The ingress key is retired, and all blocks up to its expiry have been scanned.
   * @message the ingress key is retired, and all blocks
   * @remedy Run `unretire` to use the key again, or `new-keys` to replace it. Then run `activate`.
   */
  | "KeyAlreadyRetired"
  /**
   * The ingress key was reported lost, and wallets were instructed to scan the missed blocks themselves.
   * @message the ingress key was reported lost
   * @remedy Activate a server that holds the current key. If there is no current key, run `new-keys` and `activate`.
   */
  | "KeyReportedLost"
  /**
   * A key cannot be reported as lost, because a server is scanning with it or waiting to take it over.
   * @message is not lost, because
   * @remedy Check that you passed the right key. `get-ingress-public-key-records --include-retired` lists the keys.
   */
  | "KeyInUse"
  /**
   * The state file belongs to another chain, or records a key as lost that is in use.
   * @message the state file does not belong to this recovery database
   * @remedy Keep [the file](../operators/fog-server-recovery.md#a-rejected-state-file), and check `DATABASE_URL` and the ledger.
   * Use a new one only if this one comes from a rehearsal or a test network.
   */
  | "StateFileRejected"
  /**
   * The server's ledger and the recovery database belong to different chains.
   * @message belong to different chains
   * @remedy Correct `--ledger-db`, `--mobilecoind-uri` or `DATABASE_URL`.
   */
  | "WrongChain"
  /**
   * The enclave's attestation evidence is for a different key.
   * @message Report doesn't contain the expected public key
   * @remedy Retry. If the error persists, activate another server.
   */
  | "PublishReport"
  /**
   * A peer is already active.
   * @message Another peer is unexpectedly active
   * @message is active with the ingress key
   * @message is active without a lease
   * @remedy Leave that peer active, or stop it before you activate this server. If it has no lease, restart it with
   * `--automatic-failover`.
   */
  | "AnotherActivePeer"
  /**
   * A peer is unreachable.
   * @message request to peer
   * @remedy Start the peer, and check its peer port and its enclave version. If it is permanently gone, remove it
   * with `set-peers`.
   */
  | "Connection"
  /**
   * A peer did not store the ingress key that it was sent.
   * @message accepted our ingress key but reports a different one
   * @remedy Check that no other server or operator is changing that peer's key, and retry.
   */
  | "FailedRemoteKeyBackup"
  /**
   * A peer did not store the peer list that it was sent.
   * @message accepted our peer list but reports a different one
   * @remedy Give all servers of the cluster the same `--peers`, and retry.
   */
  | "FailedRemoteSetPeers"
  /**
   * Another server registered this key concurrently.
   * @message another server is registering this key
   * @remedy Run `get-status` on each server, and retry if none is active.
   */
  | "CreatingNewIngressKey"
  /**
   * A key cannot start or be reported as lost, because the ledger or its watcher is behind.
   * @message the missed range would end too early
   * @message during a long ledger sync
   * @message blocks, but the ledger has
   * @message the ledger no longer has block
   * @message the watcher has no timestamp
   * @remedy Wait until `ledger-sync` and the watcher have caught up, and retry.
   */
  | "LedgerNotSynced"
  /**
   * The key changed while it was being sent to a peer.
   * @message the ingress key changed
   * @remedy Check the key with `get-status`, and retry.
   */
  | "UnexpectedKeyInEnclave"
  /**
   * The key in the saved state does not match the enclave's key.
   * @message the ingress key in the saved state does not match
   * @remedy Keep the state file. If `get-status` does not show the published key, copy it from a peer with
   * `sync-keys-from-remote`.
   */
  | "IngressKeyMismatch"
  /**
   * The saved ingress key still has blocks to scan, but it cannot be unsealed and no peer supplied it.
   * @message cannot unseal the published ingress key
   * @remedy Keep the state file, and keep the other servers running. Start a peer that holds the key, or run the
   * previous release on the original machine.
   */
  | "IngressKeyUnavailable"
  /**
   * A peer holds another ingress key that still has blocks to scan.
   * @message holds the published ingress key
   * @remedy Activate that peer instead, or remove it from the peer list with `set-peers`.
   */
  | "PeerHoldsOutstandingKey"
  /**
   * The request would replace the only known copy of an ingress key that still has blocks to scan.
   * @message no reachable peer holds a copy
   * @remedy Copy the key to a backup with `sync-keys-from-remote` before you replace it.
   */
  | "LastKeyHolder"
  /**
   * A peer URI is invalid.
   * @message invalid peer uri
   * @message unique responder ids
   * @remedy List each server once, as `igp://HOST:PORT/` or `insecure-igp://HOST:PORT/`.
   */
  | "InvalidPeerUri"
  /**
   * The server is missing from its own peer list.
   * @message the peer list must include this server
   * @remedy Add a URI with the host and port of the server's `--local-node-id` to the list.
   */
  | "MissingOurResponderId"
  /**
   * The state cannot be saved.
   * @message cannot write the state file
   * @remedy Free disk space or correct the directory's permissions, and start the server again.
   */
  | "Io";

export class IngestError extends CodedError<IngestErrorCode> {
  constructor(code: IngestErrorCode, message: string, cause?: unknown) {
    super("IngestError", code, message, { cause });
  }
}
