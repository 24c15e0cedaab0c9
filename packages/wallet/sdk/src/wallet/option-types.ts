/** The options that several calls share, or that a page checks before its worker does. This module imports only types. */
import type { SyncOptions } from "../account/account-source.ts";
import type { OptionTypes } from "../check-options.ts";
import type { EventOptions } from "./event-stream.ts";

export const SYNC_OPTIONS: OptionTypes<SyncOptions> = {
  signal: "signal",
  onProgress: "function",
  acceptsLag: "internal",
};

export const EVENT_OPTIONS: OptionTypes<EventOptions> = {
  signal: "signal",
  pollInterval: "number",
  activity: "internal",
  runSync: "internal",
  onIdle: "internal",
};
