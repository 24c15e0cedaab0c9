import type { ChainDependency, ChainRole } from "@mobilecoin-ts/service/internal";
import type { Advice } from "./advice.ts";

/** The action for each `component` of `chain_waiting`, which `doctor` prints and the runbook lists. */
export const COMPONENT_ACTIONS = {
  validators: "check that a quorum of the server's consensus nodes is running and reachable from its machine",
  archives: {
    code: "checkBlockSource",
    text: "check that the archives are reachable, and that ledger-distribution is running and can write to them",
  },
  ledger: {
    code: "checkBlockSource",
    text: "check that the process that writes the server's ledger (ledger-sync, mobilecoind or a consensus node) is running and uses the same directory, and wait if its log shows a long sync",
  },
  watcher: {
    code: "checkBlockSource",
    text: "check that the watcher on the server's machine is running and can read an archive, because Fog needs each block's timestamp",
  },
  database: "check from the server's machine that its database responds and that no standby is behind",
  ingest: {
    code: "checkIngest",
    text: "check that an ingest server is active and current for each published key, and if so, that this server has the same DATABASE_URL",
  },
  stores:
    "find the failing store in the router's log, and check that it is running and ready at the address in --shard-uris",
  enclave:
    "wait, because a frozen enclave is stopped after a minute so that its server can restart; if that repeats, check the machine's memory and the kernel's log",
} as const satisfies Record<ChainDependency, Advice>;

/**
 * The component that supplies each Fog role's blocks. A server that has every block of its source names no component,
 * because it cannot see that the source is behind the network. If it lags, it is waiting for this one.
 */
export const SOURCE_COMPONENTS = {
  "fog-ingest": "ledger",
  "fog-view": "ingest",
  "fog-view-router": "stores",
  "fog-ledger": "ledger",
  "fog-ledger-router": "ledger",
} as const satisfies Partial<Record<ChainRole, ChainDependency>>;
