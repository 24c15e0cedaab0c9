/** The faults that the simulation injects into the sharded deployment, and the servers that each one can affect. */
import type { ChainDependency } from "@mobilecoin-ts/service/internal";

export interface Fault {
  readonly name: string;
  /** The components that fail together. */
  readonly components: readonly string[];
  /** The servers that depend on the components. A signal about any other server is a false alarm. */
  readonly dependents: readonly string[];
  /** The components for which a dependent server can truthfully wait. Any other one would mislead the operator. */
  readonly waits: readonly ChainDependency[];
  /** Whether other components take over, so that users need not notice. */
  readonly isRedundant?: true;
  /** Whether the network can add no blocks. */
  readonly haltsChain?: true;
}

const VIEW = ["view-store2", "view-router"];
const INGEST = ["ingest1", "ingest2"];
const FOG = [...INGEST, ...VIEW, "ledger-store2", "ledger-router"];

export const FAULTS: readonly Fault[] = [
  {
    name: "validator",
    components: ["node1"],
    dependents: ["sync", "watcher"],
    waits: [],
    isRedundant: true,
  },
  {
    name: "quorum",
    components: ["node1", "node2"],
    dependents: ["node3", "sync"],
    waits: ["validators"],
    haltsChain: true,
  },
  {
    name: "distribution",
    components: ["distribution1", "distribution2", "distribution3"],
    dependents: ["sync", "watcher", ...FOG],
    waits: ["archives", "ledger", "ingest", "stores"],
  },
  { name: "sync", components: ["sync"], dependents: FOG, waits: ["ledger", "ingest", "stores"] },
  { name: "watcher", components: ["watcher"], dependents: FOG, waits: ["watcher", "ingest", "stores"] },
  {
    name: "database",
    components: ["database"],
    dependents: [...INGEST, "report", "view-store1", ...VIEW],
    waits: ["database", "stores"],
  },
  // A backup would replace a single ingest server, which the Fog simulation tests.
  { name: "ingest", components: INGEST, dependents: VIEW, waits: ["ingest", "stores"] },
  { name: "report", components: ["report"], dependents: [], waits: [] },
  { name: "view-store", components: ["view-store2"], dependents: ["view-router"], waits: ["stores"] },
  { name: "view-router", components: ["view-router"], dependents: [], waits: [] },
  { name: "ledger-store", components: ["ledger-store2"], dependents: ["ledger-router"], waits: ["stores"] },
  { name: "ledger-router", components: ["ledger-router"], dependents: [], waits: [] },
];
