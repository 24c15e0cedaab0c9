import type { BlockVersion } from "@mobilecoin-ts/transaction";
import type { ServiceUrls } from "../fog/service-urls.ts";
import type { PlannedNode } from "./topology.ts";

/** The configuration of one local node: its ports, key and directory. */
export interface NodePlan {
  readonly name: string;
  readonly folder: string;
  readonly clientPort: number;
  readonly peerPort: number;
  readonly adminPort: number;
  /** The 32-byte Ed25519 seed that signs the node's consensus messages. */
  readonly messageSigningSeed: Uint8Array;
  readonly planned: PlannedNode;
}

/** The configuration of a local network, as stored in its data directory. */
export interface NetworkPlan {
  readonly dataDir: string;
  readonly topology: string;
  /** The block version for new blocks. */
  readonly blockVersion: BlockVersion;
  /** The service URLs, or undefined if the network has no Fog. */
  readonly services: ServiceUrls | undefined;
  readonly nodes: readonly NodePlan[];
}
