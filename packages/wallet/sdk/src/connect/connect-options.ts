/** The options of a connection. Pages load this module, so it imports only types. */
import type { OptionTypes } from "../check-options.ts";
import type { FogNetworkOptions } from "../fog/fog-network.ts";
import type { ServicesOptions } from "./network-services.ts";

export interface ConnectOptions extends ServicesOptions, Pick<FogNetworkOptions, "onProblem"> {
  /**
   * Whether to query every consensus node for the network's height, and to use the highest block that two of them have.
   * A single node then cannot hide a block or invent one. The block version and fees are those that most responding nodes
   * report. Defaults to true for `connectLedger`, and otherwise to false.
   */
  readonly compareNodes?: boolean;
  /**
   * Whether wallets check on every sync that a devnet has not been reverted, which costs up to two round trips. Defaults
   * to true, which has no effect on other networks.
   */
  readonly detectReverts?: boolean;
  /** @internal Whether to check other networks too. Their listed nodes may all be lagging, so only a different block counts. */
  readonly detectRemoteReverts?: boolean;
}

export const CONNECT_OPTIONS: OptionTypes<ConnectOptions> = {
  credentials: "function",
  proxy: "custom",
  transport: "function",
  fallbackTransport: "function",
  holdRequests: "boolean",
  compareNodes: "boolean",
  detectReverts: "boolean",
  detectRemoteReverts: "internal",
  onEndpoint: "function",
  onEnclave: "function",
  onProblem: "function",
};
