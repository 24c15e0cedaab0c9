import type { PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { FogError } from "@mobilecoin-ts/fog";
import type { CodedErrorOptions } from "@mobilecoin-ts/runtime";
import type { BlockCount, FogResolver } from "@mobilecoin-ts/transaction";
import { SdkError } from "../error.ts";
import type { PaymentReads } from "./ledger-access.ts";
import { explainWrongClock } from "./wrong-clock.ts";

/**
 * Fetches and verifies the keys for encrypting Fog hints to these addresses. Each key is valid for at least the next
 * block. Returns undefined if none of the addresses uses Fog.
 *
 * @throws SdkError `FogKeyUnavailable`.
 */
export async function fogKeysFor(
  addresses: readonly PublicAddress[],
  ledger: PaymentReads,
  blockCount: BlockCount,
  tombstoneBlock: bigint,
): Promise<FogResolver | undefined> {
  const withFog = addresses.filter(({ fogReportUrl }) => fogReportUrl !== "");
  if (withFog.length === 0) return undefined;
  if (ledger.fogResolver === undefined) throw unavailable("this wallet's connection does not support Fog");
  try {
    const resolver = await ledger.fogResolver(withFog, tombstoneBlock);
    const keys = new Map(withFog.map((address) => [nameOf(address), resolver.resolve(address)]));
    if ([...keys.values()].some(({ expiry }) => expiry <= blockCount)) {
      throw unavailable("the latest published key has expired", { retryable: true });
    }
    return { resolve: (address) => keys.get(nameOf(address))! };
  } catch (cause) {
    if (!(cause instanceof FogError)) throw cause;
    const wrongClock = explainWrongClock(cause);
    throw unavailable(wrongClock?.message ?? cause.message, {
      cause,
      data: wrongClock?.data ?? {},
      retryable: cause.code === "Rpc" || cause.code === "NoReports",
    });
  }
}

function nameOf({ viewPublicKey }: PublicAddress): string {
  return bytesToHex(viewPublicKey);
}

function unavailable(reason: string, options?: CodedErrorOptions): SdkError {
  return new SdkError("FogKeyUnavailable", `no Fog key is available for the payment: ${reason}`, options);
}
