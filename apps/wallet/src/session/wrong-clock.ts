import { CodedError } from "@mobilecoin-ts/runtime";
import type { SyncStatus } from "./session.ts";

/** Returns whether the SDK reports that this device's clock may have caused an error. */
export function isClockError(error: unknown): boolean {
  return error instanceof CodedError && error.data.clock !== undefined;
}

/** Returns whether the wallet cannot sync, and this device's clock may be the cause. */
export function isClockSuspect(status: SyncStatus): boolean {
  return status.state === "offline" && isClockError(status.error);
}
