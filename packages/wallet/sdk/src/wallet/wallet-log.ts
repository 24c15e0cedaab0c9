/** Entries are built only from names that the SDK defines and from durations, so there is nothing to redact. */
import { bytesToHex, hkdfSha512 } from "@mobilecoin-ts/crypto";
import type { PaymentAccess } from "../network/ledger-access.ts";
import type { PaymentRecord } from "../payments/journal/state.ts";
import { describeProgress } from "../payments/status.ts";
import type { AccountKeys } from "../signing/account-keys.ts";
import type { Log } from "./log-entry.ts";

const LABEL_BYTES = 4;

/** Logs a connection's requests, or a notice if it cannot report them. Returns a function that stops logging. */
export function logRequests(log: Log, access: PaymentAccess): () => void {
  if (access.watchRequests !== undefined) return access.watchRequests(log);
  log({ type: "notice", message: "`network` is a custom connection, so its requests are not logged" });
  return () => {};
}

/** Logs a journal change, unless the payment's state is the same as before. */
export function logPayment(
  log: Log,
  { viewPrivateKey }: AccountKeys,
  record: PaymentRecord,
  previous: PaymentRecord | undefined,
): void {
  if (previous?.state.kind === record.state.kind) return;
  // An id such as an order number can be guessed, so an unkeyed hash would reveal it.
  const label = hkdfSha512({
    salt: "mobilecoin-ts wallet log",
    key: viewPrivateKey.toBytes(),
    info: record.id,
    length: LABEL_BYTES,
  });
  const { status } = describeProgress(record);
  log({
    type: "payment",
    payment: bytesToHex(label),
    purpose: record.terms.purpose,
    state: status.state,
    ...(status.state === "refused" && { reason: status.result }),
    ...(status.state === "void" && { reason: status.reason }),
  });
}
