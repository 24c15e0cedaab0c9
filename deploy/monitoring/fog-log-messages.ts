import type { LogGroup } from "./log-message.ts";

/** Fog's warnings and errors that do not state their fix. */
export const FOG_LOG_MESSAGES: readonly LogGroup[] = [
  {
    title: "Fog hosts",
    note: "[Check the host](../operators/fog-maintenance.md#check-a-host) first. `fog run` also logs the messages of the later sections, whose responses name the separate servers' options.",
    entries: [
      {
        messages: ["this host is impaired, and leaves its users to another host"],
        remedy:
          "The host has [lost the database or the chain](../operators/fog-monitoring.md#health-checks). It returns automatically after the repair.",
      },
      {
        messages: ["a part of Fog has failed, and will be restarted"],
        remedy:
          "The other parts keep serving. If it repeats, fix the cause in `reason`. If an enclave `had not responded`, it was frozen, so check the machine's memory and the kernel's log.",
      },
      { messages: ["the ingress key needs attention"], remedy: "Follow `advice`." },
      {
        messages: ["the previous enclaves are no longer needed; publish the new description"],
        remedy:
          "An [upgrade](../operators/fog-maintenance.md#upgrade) has finished. Publish `wallets.json`, so that wallets stop trusting the old enclaves.",
      },
    ],
  },
  {
    title: "Ingest servers",
    entries: [
      {
        messages: ["cannot unseal the saved ingress key; copied it from a peer"],
        remedy:
          "The machine or its [microcode](../operators/sgx.md#update-microcode) has changed. The old state file is moved to `.bak`, or to `.bak.2` and so on.",
      },
      {
        messages: ["cannot unseal the saved ingress key; starting with a new key"],
        remedy:
          "The enclave, machine or microcode has changed, and the saved key had no blocks left to scan. If the server is a backup, [copy a peer's key](../operators/deployment-fog.md#add-a-backup) to it.",
      },
      {
        messages: ["Could not read state file; moving it to .bak"],
        remedy:
          "Restart the server. Then [copy a peer's key](../operators/deployment-fog.md#add-a-backup) to it, or [recover from the lost key](../operators/fog-server-recovery.md#recover-from-a-lost-key).",
      },
      {
        messages: ["Retry to restore state on connection error"],
        remedy: "The server resumes when it can use its peers and the database.",
      },
      {
        messages: ["Could not restore state from state file. Starting in idle instead"],
        remedy:
          "Another server has become active, or the key has changed. If none is active, run `activate`.",
      },
      {
        messages: ["took over from the active ingest server"],
        remedy:
          "Repair the `previous` server, which `released` its lease, was `silent` or had `stalled`, so that the key has a backup.",
      },
      {
        messages: ["another server has taken over the ingress key; switching to idle"],
        remedy:
          "Unless an operator activated that server, check this one's machine, database connection, ledger and watcher.",
      },
      {
        messages: ["cannot take over from the active ingest server"],
        remedy:
          "This server's ledger is on another chain, a peer is active without a lease, or attestation or the database failed. The server keeps retrying.",
      },
      {
        messages: ["Could not ensure backup with peer"],
        remedy:
          "The peer is down or runs another enclave version. **Until you repair it, the key may have no backup.**",
      },
      {
        messages: ["Failed ingesting a block, will retry"],
        remedy:
          "The enclave or the block source failed. If it persists, [fail over](../operators/fog-server-recovery.md#fail-over-an-ingest-server).",
      },
      {
        messages: ["the ingest invocation is no longer valid; rotating the egress key"],
        remedy:
          "No action is needed. `fog-sql-recovery-db-cleanup` decommissioned the invocation after two days without a block, or the database lost it or another server's ingress key.",
      },
      {
        messages: ["our ingress key … Switching to idle"],
        remedy:
          "This is normal during a rotation. If no other key is active, see [`NoIngressKeyIsPublished`](#noingresskeyispublished).",
      },
    ],
  },
  {
    title: "Block sources",
    entries: [
      {
        messages: ["watcher configuration is wrong and timestamps will not be available"],
        remedy:
          "**Ingest and ledger servers wait for timestamps.** [Run a watcher](../operators/deployment-fog.md#add-an-ingest-machine) whose sources include the nodes that sign blocks, and pass `--watcher-db`.",
      },
      {
        messages: ["The watcher database has an error"],
        remedy: "[Restore or rebuild it](../operators/archives.md#restore-a-watcher).",
      },
      {
        messages: ["waiting for the ledger or watcher database to be created"],
        remedy:
          "The server does not listen yet. Start `ledger-sync` or the watcher, or correct `--ledger-db` or `--watcher-db`.",
      },
      { messages: ["watcher is still behind on block index"], remedy: "Check its archives." },
      {
        messages: [
          "Could not obtain timestamp for block, will retry",
          "Unexpected error when checking for block data",
          "cannot read the ledger",
        ],
        remedy: "Check the ledger, or that mobilecoind is reachable.",
      },
    ],
  },
  {
    title: "Recovery database",
    entries: [
      {
        messages: [
          "the recovery database is unreachable",
          "Could not publish report to DB",
          "Could not rotate kex rng pubkey",
          "add_block_data failed",
          "cannot load records; will retry",
          "Database Error: cannot read the reports",
        ],
        remedy:
          "[Check PostgreSQL](../operators/postgresql.md#troubleshooting) and its disk space. The servers keep retrying. **Meanwhile, your users cannot be paid, and see no new payments.**",
      },
      {
        messages: ["Could not decommission our ingest invocation id, it will be leaked"],
        remedy: "The database was unreachable. Run `fog-sql-recovery-db-cleanup` later.",
      },
      {
        messages: ["the recovery database's replication is unsafe"],
        remedy: "Follow `fix`, and see [Replication](../operators/postgresql.md#replication).",
      },
      {
        messages: ["new records and reports are withheld until a standby has them"],
        remedy:
          "The standby in `waitsFor` is down or at least 10 seconds behind. Start it, or [remove it](../operators/postgresql.md#if-a-standby-is-down).",
      },
      {
        messages: ["the recovery database cannot archive its WAL"],
        remedy:
          "New data is not backed up. Follow [`RecoveryDatabaseArchivingFails`](#recoverydatabasearchivingfails).",
      },
      {
        messages: [
          "the recovery database has lost blocks; scanning them again",
          "restored an ingress key record that the recovery database had lost",
          "the recovery database has lost blocks; they will be loaded again after ingest has rescanned them",
        ],
        remedy:
          "Fog view reports a lower height until ingest has rescanned the [lost writes](../operators/fog-recovery.md#lost-writes). Follow [`RecoveryDatabaseLostBlocks`](#recoverydatabaselostblocks).",
      },
      {
        messages: ["Gaps in the data? A scanned block is missing"],
        remedy:
          "The database has a gap, which an ingest server that cannot rescan can leave after a database failover. At startup, the store waits a minute for the block, and then serves the blocks before it. Back up the database, and delete the key's rows after the gap from `ingested_blocks`. Then activate a backup server with that key, which scans again from the gap, or [report the key lost](../operators/fog-server-recovery.md#recover-from-a-lost-key), even if you have done so before.",
      },
      {
        messages: ["the recovery database contains inconsistent data"],
        remedy: "Two servers stored different data for one block. Stop all writers and ask for help.",
      },
    ],
  },
  {
    title: "View and ledger servers",
    entries: [
      {
        messages: ["We seem to be stuck at highest_processed_block_count = …"],
        remedy:
          "**No user sees newer payments.** Activate the server that holds the key, or [report the key lost](../operators/fog-server-recovery.md#recover-from-a-lost-key).",
      },
      {
        messages: [
          "the oblivious map is split into stripes, which makes lookups slower and uses more memory",
        ],
        remedy:
          "To [avoid stripes](../operators/fog-sizing.md#stripes), follow `advice` if the machine has enough cores. On SGX, first [sign the enclave](../operators/sgx.md#sizes) for that many workers.",
      },
      {
        messages: ["the oblivious map is nearly full; increase its capacity"],
        remedy: "See [`FogStoreIsNearlyFull`](#fogstoreisnearlyfull).",
      },
      {
        messages: [
          "Failed adding entries to the enclave; loading has stopped and the store is not ready",
          "the enclave cannot accept more records; restart the store with more capacity",
        ],
        remedy: "See [`FogStoreIsFull`](#fogstoreisfull), and note whether the `map` field is `outputs`.",
      },
      {
        messages: ["the oblivious map is broken"],
        remedy:
          "This error accompanies `fatal error, stopping the server`. No stored data is affected, and a restart rebuilds the map. If it recurs, check the machine's memory and report a bug.",
      },
      {
        messages: [
          "a store is not responding; using a replica",
          "a store is not responding to health probes",
          "a store failed to process a query",
        ],
        remedy:
          "The router [prefers replicas](../operators/fog-scaling.md#serve-more-queries). Check the store's log and CPU load, and restart it if it has hung.",
      },
      {
        messages: ["cannot sign a block's contents, so wallets will query for it"],
        remedy:
          "Wallets see this block slightly later. If the message repeats, fix the problem in `err`, which is usually an unreadable ledger.",
      },
    ],
  },
  {
    title: "Report server",
    entries: [
      {
        messages: ["wallets built on the reference implementation will reject the certificate chain"],
        remedy:
          "The usual cause is an X.509 version 1 certificate. **Those wallets cannot pay your users** until you [create a new chain](../operators/fog-certificates.md#create-report-certificates).",
      },
      {
        messages: ["reload failed; kept the … that is in use"],
        remedy:
          "If the message names the report certificate, fix the problem in `reason` before the current chain expires. A host's ledger part also logs this message if it has no valid files, and then sends no block contents.",
      },
      {
        messages: ["the report certificate chain has expired, so senders reject the reports"],
        remedy:
          "The server reports `NOT_SERVING`, and **your users can neither send nor receive payments** until you renew the certificate of the [host](../operators/fog-maintenance.md#renew-the-report-certificate) or the [separate server](../operators/fog-certificates.md#renew-a-separate-servers-certificate).",
      },
    ],
  },
  {
    title: "Overseer",
    entries: [
      {
        messages: ["Encountered an error while retrieving ingest summaries"],
        remedy: "**Failover is suspended.** See [`OverseerIsBlind`](#overseerisblind).",
      },
      {
        messages: ["MultipleActiveNodes: more than one server is active"],
        remedy:
          "During a key rotation, leave both clusters running, and disable the overseer. Otherwise, stop all but one active server.",
      },
      {
        messages: [
          "There are currently no active nodes in the Fog Ingest cluster. Initiating automatic failover",
        ],
        remedy: "Find out why the active server stopped.",
      },
      {
        messages: ["Could not find a node that has the inactive outstanding key"],
        remedy:
          "The key will be reported as lost. [Investigate the loss](../operators/fog-server-recovery.md#recover-from-a-lost-key).",
      },
      {
        messages: ["Automatic failover failed"],
        remedy: "[Fail over manually](../operators/fog-server-recovery.md#fail-over-an-ingest-server).",
      },
    ],
  },
];
