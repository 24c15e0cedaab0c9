interface ReadinessReason {
  /** The kinds of server that report the reason. */
  readonly servers: string;
  readonly meaning: string;
}

/** The values that Fog's servers report in the `reason` label of `chain_not_ready`. */
export const READINESS_REASONS: Readonly<Record<string, ReadinessReason>> = {
  starting: {
    servers: "All",
    meaning:
      "The enclave is starting, or the server has not yet had a response from its ledger or from a store of each range.",
  },
  firstSync: {
    servers: "Ingest, ledger",
    meaning:
      "The server has never caught up, and its ledger is in a long sync: it has downloaded blocks that are not indexed yet, or its writer has found the network to be more than 100 blocks ahead. A ledger router also waits until its own ledger is within 100 blocks of its stores. A store whose whole range is indexed does not wait.",
  },
  loading: {
    servers: "Stores, combined servers, ledger routers with an output map, ingest",
    meaning:
      "The initial load is unfinished, or an active ingest server has not yet come within 100 blocks of its ledger.",
  },
  loadingStopped: {
    servers: "Stores, combined servers, ledger routers with an output map",
    meaning: "An oblivious map is full or has rejected an entry.",
  },
  farBehind: {
    servers: "Key image stores, `fog-ledger`, ledger routers with an output map",
    meaning:
      "The server found more than 100 unloaded blocks when it last read blocks from its ledger. It is ready again once it has loaded all but 100.",
  },
  ledgerUnavailable: {
    servers: "`fog-ledger`, ledger routers",
    meaning: "The ledger or mobilecoind fails, or has not responded for five seconds.",
  },
  storesUnavailable: {
    servers: "Routers",
    meaning:
      "A block range that queries need has no usable store. After it has caught up once, a view router stays ready while a reachable store of a later range reloads, and serves the blocks before that range.",
  },
  storesBehind: {
    servers: "Ledger routers",
    meaning:
      "The stores are more than 100 blocks behind the router's ledger, or no store has the next block, so key image queries fail.",
  },
  rangeEnded: {
    servers: "Ledger routers",
    meaning: "The ledger has grown beyond the last block range, so key image queries fail.",
  },
  enclaveSilent: {
    servers: "View, ledger, ingest",
    meaning:
      "The enclave does not respond. If it is frozen, the server exits after a minute, so that it can be restarted.",
  },
  noOutstandingKey: {
    servers: "Ingest",
    meaning: "The server holds none of the keys that have blocks to scan, or has not read the database yet.",
  },
};
