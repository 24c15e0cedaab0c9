import type { LogGroup } from "./log-message.ts";

/** The warnings and errors that do not state their fix, except Fog's. */
export const LOG_MESSAGES: readonly LogGroup[] = [
  {
    title: "Consensus node messages",
    entries: [
      {
        messages: ["fatal error, stopping the node"],
        remedy:
          "The node could not build or store a block, or store its votes. Its ledger is intact, so fix the cause and restart it. Do not [delete the votes](../operators/restarts.md#when-deleting-votes-is-safe) to free space.",
      },
      {
        messages: [
          "the network is advancing under keys that this node does not know",
          "a peer signs consensus messages with an unexpected identity",
        ],
        remedy:
          "The node ignores peers that have new message-signing keys, and **cannot serve while the network advances under them**. Update their `consensus-msg-key` in the network file, and restart it.",
      },
      {
        messages: ["no quorum is reachable; the node reports NOT_SERVING until enough peers respond"],
        remedy:
          "This is normal while a network starts. Otherwise, the `unreachablePeers` are down, are unreachable or reject this node's enclave.",
      },
      {
        messages: ["consensus is stalled; the node reports NOT_SERVING until it appends a block"],
        remedy:
          "If the `cause` is `storedVotes`, see [A node waits](../operators/restarts.md#a-node-waits). Otherwise, the `peers` have not voted (`pendingValues`), or the node cannot catch up (`peersAhead`). Start the members that are down, and check `tx_source_urls`.",
      },
      {
        messages: ["the attested handshake with a peer was rejected"],
        remedy:
          "Compare the nodes' enclave, attestation root, fee recipient, minting trust root, token configuration, block version and chain id, and check the responder id.",
      },
      {
        messages: ["the chain has forked; the node has stopped voting and rejects transactions"],
        remedy:
          "Do not restart the node or delete its data. Stop all payments, and [recover from the fork](../operators/restarts.md#recover-from-a-fork).",
      },
      {
        messages: ["a peer has a different block at the same height"],
        remedy: "See [`PeerHasDifferentBlock`](#peerhasdifferentblock).",
      },
      {
        messages: [
          "the node cannot honor its stored votes yet, so it does not vote",
          "the node has lost its votes, so it does not vote yet",
        ],
        remedy:
          "Follow `reason`, and see [A node waits](../operators/restarts.md#a-node-waits). Do not delete the votes.",
      },
      {
        messages: ["an operator has waived the wait for lost votes"],
        remedy: "Check that the [waiver](../operators/restarts.md#waive-the-wait) was intended.",
      },
      {
        messages: ["discarded a waiver"],
        remedy:
          "A peer has a longer ledger or another block, the node's ledger or votes have changed, or it stopped during the poll. Compare all ledgers, import the agreed chain, and [repeat the command](../operators/restarts.md#waive-the-wait).",
      },
      {
        messages: ["a peer rejects this node's messages as UnknownPeer"],
        remedy:
          "Ask its operator to add this node to `broadcast_peers`. The reference also rejects a node whose URI has an address other than its responder id.",
      },
      {
        messages: ["stopping with an open slot; the node keeps its votes"],
        remedy:
          "The slot [timed out](../operators/restarts.md#stop-a-node), or there was no quorum. Start the node with unchanged settings, and let it finish the slot before you [change them](../operators/consensus.md#stop-all-nodes-for-a-change).",
      },
      {
        messages: ["the block's transactions are unavailable or too large for the enclave"],
        remedy:
          "The transactions were lost in a restart, or exceed the [limit](cli/consensus-node.md). If the node forms no quorum with the nodes that built the block, it cannot catch up, so stop it and [import](../operators/archives.md) the block from a trusted archive.",
      },
      {
        messages: ["failed to catch up; retrying"],
        remedy: "Too few peers agree on the blocks, or no archive in `tx_source_urls` has them.",
      },
      {
        messages: [
          "failed to send a consensus message; the peer will have to request it",
          "failed to send transactions; the peer will have to request them",
        ],
        remedy: "The peer is down, or rejects this node's enclave.",
      },
      {
        messages: ["dropped a consensus message: its previous block id does not match this node's ledger"],
        remedy:
          "If it persists, compare `mobilecoin ledger show latest` on both nodes, and [recover from the fork](../operators/restarts.md#recover-from-a-fork).",
      },
    ],
  },
  {
    title: "Ledger sync messages",
    note: "The wallet service and nodes that are catching up also log these messages.",
    entries: [
      {
        messages: ["the ledger cannot follow the network"],
        remedy: "See [A ledger copy is stalled](../operators/archives.md#a-ledger-copy-is-stalled).",
      },
      {
        messages: ["building the ledger's indexes"],
        remedy:
          "Wait. The blocks of a [long sync](../operators/archives.md#the-first-sync) become visible after `percent` reaches 100.",
      },
      {
        messages: ["no archive has a plausible time for some blocks; continuing without their timestamps"],
        remedy:
          "If it repeats, add an archive that [signs its blocks](../operators/archives.md#block-times).",
      },
      {
        messages: ["some block times are ahead of this machine's clock, which may be slow"],
        remedy: "Synchronize the clock. If it is correct, add an archive.",
      },
      {
        messages: ["failed to poll a node", "failed to fetch headers from a peer"],
        remedy:
          "Check the node, its address and its chain id. Syncing continues while the others form a [quorum](../operators/archives.md#the-quorum).",
      },
      {
        messages: ["rejected an unsafe block"],
        remedy:
          "A quorum agreed on a block that spends a key image twice or does not extend the ledger. **Stop sending payments and crediting deposits**, and contact the network's operators.",
      },
    ],
  },
  {
    title: "Distribution messages",
    entries: [
      {
        messages: ["retrying the S3 request"],
        remedy:
          "The object store is unreachable or busy. Incorrect credentials or bucket names stop the server instead.",
      },
    ],
  },
  {
    title: "Watcher messages",
    entries: [
      {
        messages: ["rule violation detected"],
        remedy:
          "Notify the node's operator. If `kind` is `BlockMismatch` or `ParentMismatch`, **nodes have different ledgers**.",
      },
      {
        messages: ["failed to read a block"],
        remedy: "An archive is unreachable, or contains a corrupt file.",
      },
      {
        messages: ["failed to fetch evidence from a node"],
        remedy: "The node's signatures are unattested until it responds at `consensus_client_url`.",
      },
    ],
  },
  {
    title: "Wallet service messages",
    entries: [
      {
        messages: ["this machine's clock may be wrong, so the network cannot be verified"],
        remedy:
          "**Deposits are detected late.** Synchronize the clock. If it is correct, report the dates in `err` to the server's operator.",
      },
      {
        messages: ["a stored deposit does not match its block", "a stored payment does not match its block"],
        remedy:
          "**The service does not start.** Check the network setting, and then [correct your books](../wallet-service/without-a-ledger.md#switch-an-existing-store) for `txoId` or `logId`.",
      },
      {
        messages: ["webhook events wait until the service runs without --offline"],
        remedy:
          "This is expected in a [backup test](../wallet-service/backup.md#test-a-backup). An offline service contacts no receiver, and loses no event.",
      },
      {
        messages: ["cannot check the stored history until blocks are available"],
        remedy:
          "The service does not listen until it has [adopted verified blocks](../wallet-service/without-a-ledger.md#switch-an-existing-store). Check the nodes or archives in `err`.",
      },
      {
        messages: ["could not sync an account; retrying", "the network is unreachable; retrying"],
        remedy:
          "**Deposits are detected late.** At most one account is logged per minute, so others may be failing too.",
      },
      {
        messages: ["cannot use the wallet database"],
        remedy:
          "PostgreSQL is unreachable, rejected a statement, or has not confirmed a write for five seconds. Calls wait while the service retries.",
      },
      {
        messages: ["lost the lease on the wallet database; continuing as a standby"],
        remedy:
          "The database was unreachable or lost writes, or another service took over. Check that one service becomes active.",
      },
      {
        messages: [
          "the wallet database has lost writes; see: mobilecoin wallet-service accept-lost-writes --help",
        ],
        remedy:
          "No service starts until you follow [the recovery steps](../wallet-service/standby.md#if-the-database-loses-writes).",
      },
      {
        messages: ["webhook delivery failed"],
        remedy:
          "Make your endpoint return a 2xx status. If `isStopped` is true, run `mobilecoin wallet-service resume-webhook`.",
      },
      {
        messages: ["failed to update the watched invoices; retrying"],
        remedy:
          "Check the database. The service retries [the update](../wallet-service/invoices.md#late-payments-over-fog) every minute.",
      },
      {
        messages: ["could not move invoice funds; retrying"],
        remedy:
          "The funds remain spendable, but the recovery phrase does not find them. The service retries the [move](../wallet-service/invoices.md#moving-invoice-funds) at least every 5 minutes.",
      },
      {
        messages: ["an invoice payment is not listed until the watcher reaches its block"],
        remedy: "[Check the watcher](http.md#invoices) and its archives. Other deposits continue.",
      },
      {
        messages: [
          "could not read today's payments; they are read again if a limit is reached",
          "cannot count the payments that were pending at startup",
        ],
        remedy:
          "The store was unreadable at startup. Limits are still enforced, but the metrics can omit pending payments.",
      },
      {
        messages: [
          "balance mismatch: … Keep the old database, and see docs/wallet-service/migration.md before you use this account",
        ],
        remedy: "[Find the cause](../wallet-service/migration.md#if-a-balance-differs).",
      },
      {
        messages: ["skipped account …, which was removed after its migration"],
        remedy: "`--take-over` does not restore it. To get it back, import its keys.",
      },
      {
        messages: ["the ledger in … is empty"],
        remedy: "Start the service with a synced ledger in `--ledger-db`.",
      },
    ],
  },
  {
    title: "Messages of all servers",
    entries: [
      {
        messages: ["fatal error, stopping the server"],
        remedy: "The enclave exited, or its state cannot be saved. Fix the cause, and restart the server.",
      },
      {
        messages: [
          "failed to obtain new attestation evidence; retrying after a delay",
          "update_enclave_report_cache failed",
          "Failed to update enclave report cache after a key change",
          "failed to refresh the enclave's attestation evidence",
        ],
        remedy: "Check `aesmd` and the service at `--pccs-url` before the evidence expires.",
      },
      {
        messages: [
          "the open-file limit has been reached, so connections and files cannot be opened",
          "close to the open-file limit, so connections that have sent nothing are being closed",
          "the HTTP server could not accept a connection",
          "listener failed",
        ],
        remedy: "See [`OpenFilesNearLimit`](#openfilesnearlimit).",
      },
      {
        messages: ["the disk is full; free some space, or raise the disk quota"],
        remedy: "The file system that holds `path` may also have run out of inodes.",
      },
      {
        messages: ["connection dropped: connection limit reached"],
        remedy: "The server has 10,000 open connections. Add servers, or check which clients are connecting.",
      },
      {
        messages: ["dropped a response because too many are unsent"],
        remedy:
          "Clients are reading [large responses](../../packages/node/service/README.md#unsent-responses) slowly. Limit connections per address in your proxy, or add servers.",
      },
      {
        messages: ["reload failed; kept the … that is in use"],
        remedy: "[Fix the new files](#certificateexpiressoon).",
      },
      {
        messages: [
          "could not query a node's status",
          "could not query the nodes",
          "a call to an upstream server failed",
          "admin API request failed",
        ],
        remedy:
          "Check the server that the explorer or gateway is calling. An outage may be logged only once. The wallet gateway also rejects redirects and oversized responses.",
      },
      {
        messages: ["a test payment failed"],
        remedy:
          "The Fog test client saw a late, duplicate or wrong payment. [Find the component at fault](#find-the-component-at-fault).",
      },
      {
        messages: [
          "behind the network; fetching blocks to catch up",
          "could not fetch a consensus message's transactions from the peer that delivered it",
          "ledger sync failed",
          "peer was not backing up as expected",
          "cannot read ahead, so scanning a smaller batch",
          "block index was out of bounds, so the block has no timestamp",
          "lost a connection to the recovery database",
          "failed to process a query",
          "a periodic task failed",
          "failed to close a component cleanly",
          "aborting calls that are still in flight after the grace period",
          "Test log message admin admin interface",
        ],
        remedy: "No action is needed unless the message persists.",
      },
      {
        messages: [
          "consensus warm-up failed",
          "a request failed",
          "call failed unexpectedly",
          "overseer HTTP request failed",
          "a call failed unexpectedly",
          "a request failed unexpectedly",
          "a connection upgrade failed unexpectedly",
          "failed to send a response",
          "an HTTP route failed",
        ],
        remedy:
          "This is an internal error. Unless `err` shows a cause that you can fix, report a bug with the log entry.",
      },
    ],
  },
];
