import { findFailureReason } from "@mobilecoin-ts/sdk/internal/values";
import type { SyncStatus } from "./session.ts";

/** Returns whether the wallet cannot sync because of this device's connection, and not because a service is down. */
export function seemsOffline(status: SyncStatus): boolean {
  return status.state === "offline" && findFailureReason(status.error) === "unreachable";
}
