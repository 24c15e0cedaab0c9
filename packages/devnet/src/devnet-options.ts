import type { DevelopmentAuthority } from "@mobilecoin-ts/attestation";
import type { BlockVersion } from "@mobilecoin-ts/transaction";

export interface DevnetOptions {
  /** The topology of a new network. An existing network keeps its topology. */
  readonly topology?: string;
  /** The block version for new blocks. An existing network keeps its version unless a higher one is specified. */
  readonly blockVersion?: BlockVersion;
  /**
   * The attestation root for enclave evidence in this run and later runs. Defaults to the root stored in the data
   * directory.
   */
  readonly simulationRoot?: DevelopmentAuthority;
  /**
   * The SIGSTRUCT (`.css`) with the identity that the consensus enclaves report in this run and later runs. Use it with
   * prebuilt reference binaries that trust that identity, which reference validators also require of their peers. By
   * default, the enclaves report their own measurement.
   */
  readonly enclaveSigStruct?: Uint8Array;
  /**
   * Whether each node runs in its own process. By default, all nodes run in this process, with one thread per enclave.
   */
  readonly processes?: boolean;
  /**
   * Whether to run Fog (the report, ingest, view and ledger services) in this process and fund Fog accounts. Defaults
   * to the network's previous setting.
   */
  readonly fog?: boolean;
  /** A secret of 64 hex digits. If it is set, Fog view and Fog ledger require client tokens that are derived from it. */
  readonly fogTokenSecret?: string | undefined;
  /**
   * Whether a network with Fog also runs a wallet service with a funded account. Defaults to the network's previous
   * setting.
   */
  readonly walletService?: boolean;
  /**
   * The directory containing the `wallet` and `explorer` web apps, as built by `npm run apps`. A network with Fog
   * serves them. By default, no web apps are served.
   */
  readonly webApps?: string;
  /**
   * The PostgreSQL URL (`postgres://…`) of Fog's recovery database. Defaults to an embedded database in the data
   * directory.
   */
  readonly databaseUrl?: string;
  /**
   * Whether a new network uses arbitrary free ports instead of the default ports. This lets many networks start
   * concurrently.
   */
  readonly anyPorts?: boolean;
  /**
   * The first of the consecutive ports to use in this run and later runs, instead of the default ports. A network that
   * has run Fog cannot change it.
   */
  readonly basePort?: number | undefined;
  /** Called with a description of each startup step as it begins. */
  readonly onProgress?: (step: string) => void;
  /**
   * Called when `mobilecoin devnet stop` asks the caller to close the network, possibly during startup. By default, that
   * request is rejected.
   */
  readonly onStopRequest?: () => void;
  /** Called with a warning if a configuration file contains a likely mistake, or if Fog has moved or is not ready. */
  readonly onWarning?: (warning: string) => void;
  /** Called when a node or a Fog service stops unexpectedly. */
  readonly onNodeFailure?: (node: string, error: unknown) => void;
}
