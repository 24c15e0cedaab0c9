/** The options that several calls share, or that a page checks before its worker does. This module imports only types. */
import type { SyncOptions } from "../account/account-source.ts";
import type { OptionTypes } from "../check-options.ts";
import type { ConnectOptions } from "../connect/connect-network.ts";
import type { EventOptions } from "./event-stream.ts";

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

export const SYNC_OPTIONS: OptionTypes<SyncOptions> = { signal: "signal", onProgress: "function" };

export const EVENT_OPTIONS: OptionTypes<EventOptions> = {
  signal: "signal",
  pollInterval: "number",
  activity: "internal",
  runSync: "internal",
  onIdle: "internal",
};
