import { AccountError, type PublicAddress } from "@mobilecoin-ts/account";
import { AttestationError } from "@mobilecoin-ts/attestation";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { FogError, normalReportUrl } from "@mobilecoin-ts/fog";
import type { CodedErrorOptions } from "@mobilecoin-ts/runtime";
import type { BlockCount, FogResolver } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { PaymentReads } from "./ledger-access.ts";
import { explainWrongClock } from "./wrong-clock.ts";

/**
 * Fetches and verifies the keys for encrypting Fog hints to these addresses. Each key is valid for at least the next
 * block. Returns undefined if none of the addresses uses Fog.
 *
 * @param payees Additional addresses to fetch keys for. If one of them is invalid, the error's `data.reason` is
 * `invalidAddress`.
 * @throws SdkError `FogKeyUnavailable`.
 */
export async function fogKeysFor(
  addresses: readonly PublicAddress[],
  ledger: PaymentReads,
  blockCount: BlockCount,
  tombstoneBlock: bigint,
  payees: readonly PublicAddress[] = [],
): Promise<FogResolver | undefined> {
  const [own, others] = [addresses.filter(hasFog), payees.filter(hasFog)];
  const withFog = [...others, ...own];
  if (withFog.length === 0) return undefined;
  if (ledger.fogResolver === undefined) throw unavailable("this wallet's connection does not support Fog");
  try {
    // The sender is checked first, so that a payee is not blamed for a fault that they share.
    for (const { fogReportUrl } of own) normalReportUrl(fogReportUrl);
    for (const { fogReportUrl } of others) checkPayee(() => normalReportUrl(fogReportUrl));
    const resolver = await ledger.fogResolver(withFog, tombstoneBlock);
    const resolve = (address: PublicAddress) => [nameOf(address), resolver.resolve(address)] as const;
    const ownKeys = own.map(resolve);
    const keys = new Map([...checkPayee(() => others.map(resolve)), ...ownKeys]);
    if ([...keys.values()].some(({ expiry }) => expiry <= blockCount)) {
      throw unavailable("the latest published key has expired", { retryable: true });
    }
    return { resolve: (address) => keys.get(nameOf(address))! };
  } catch (cause) {
    if (!(cause instanceof FogError)) throw cause;
    const wrongClock = explainWrongClock(cause);
    const { certificateExpiredAt } = cause.cause instanceof AttestationError ? cause.cause.data : {};
    throw unavailable(wrongClock?.message ?? cause.message, {
      cause,
      data: wrongClock?.data ?? (certificateExpiredAt === undefined ? {} : { certificateExpiredAt }),
      retryable: cause.code === "Rpc" || cause.code === "NoReports",
    });
  }
}

/** Returns whether any of the addresses uses a report server other than the sender's. */
export function needsOtherFog(sender: PublicAddress, addresses: readonly PublicAddress[]): boolean {
  return addresses.some((address) => hasFog(address) && address.fogReportUrl !== sender.fogReportUrl);
}

/** Returns the result of a local check of a payee. Adds `invalidAddress` to an error that the address itself causes. */
function checkPayee<T>(check: () => T): T {
  try {
    return check();
  } catch (cause) {
    if (!(cause instanceof FogError)) throw cause;
    // Other `Authority` errors concern the server's certificates and signature, or this device's clock.
    const isUnendorsed = cause.code === "Authority" && cause.cause instanceof AccountError;
    if (cause.code !== "Url" && !isUnendorsed) throw cause;
    throw unavailable(cause.message, { cause, data: { reason: "invalidAddress" } });
  }
}

function hasFog({ fogReportUrl }: PublicAddress): boolean {
  return fogReportUrl !== "";
}

function nameOf({ viewPublicKey }: PublicAddress): string {
  return bytesToHex(viewPublicKey);
}

function unavailable(reason: string, options?: CodedErrorOptions): SdkError {
  return new SdkError("FogKeyUnavailable", `no Fog key is available for the payment: ${reason}`, options);
}
