import { SdkError } from "../error.ts";

export function notConnected(message: string, cause?: unknown): SdkError {
  return new SdkError("DeviceNotConnected", message, { cause, retryable: true });
}

export function silent(): SdkError {
  return new SdkError(
    "DeviceLocked",
    "the Ledger device is not responding, probably because its MobileCoin app has locked itself: enter its PIN and try again, or reconnect it if it does not ask for one",
    { retryable: true },
  );
}

export function wrongApp(): SdkError {
  return new SdkError(
    "DeviceWrongApp",
    "the MobileCoin app is not open on the Ledger device: open it and try again",
    { retryable: true },
  );
}

export function wrongAccount(): SdkError {
  return new SdkError(
    "DeviceWrongAccount",
    "the Ledger device holds a different account: connect the device that holds this account, and check its passphrase and the account index",
  );
}

export function rejected(what: "sync request" | "transaction"): SdkError {
  return new SdkError("DeviceRejected", `the ${what} was rejected on the Ledger device`);
}

/** Returns the error for a response that violates the protocol. `problem` continues "the Ledger device". */
export function deviceFailed(problem: string, cause?: unknown): SdkError {
  return new SdkError(
    "DeviceFailed",
    `the Ledger device ${problem}: close other programs that use it, reopen the MobileCoin app and try again`,
    { cause },
  );
}

export function unsupported(message: string): SdkError {
  return new SdkError("DeviceUnsupported", message);
}
