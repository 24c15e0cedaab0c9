import type { PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Point, RandomBytes } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import type { ReservedSubaddresses } from "../memos/memo-builders/memo-builder.ts";
import { encryptFogHint, fakeFogHint } from "../tx-out/fog-hint.ts";

/** The largest block index. It represents "no tombstone" and "never expires". */
export const MAX_TOMBSTONE_BLOCK = (1n << 64n) - 1n;

/** The key of a recipient's Fog service, taken from a verified Fog report. */
export interface FogPublicKey {
  /** The ingest enclave's public key, which is used to encrypt Fog hints. */
  readonly ingressPublicKey: Point;
  /** The block index at which the key expires. A transaction's tombstone block must not exceed it. */
  readonly expiry: bigint;
}

/** A source of Fog keys for addresses that have a Fog report URL. Reports must be fetched and verified in advance. */
export interface FogResolver {
  /**
   * Returns the Fog key for an address. Throws if there is no verified report, in which case the builder wraps the
   * error as `FogPublicKey`.
   */
  resolve(address: PublicAddress): FogPublicKey;
}

/** An encrypted Fog hint and the expiry of its encryption key. A fake hint has an expiry of 2^64-1. */
export interface ResolvedFogHint {
  /** The 84-byte encrypted Fog hint. */
  readonly eFogHint: Uint8Array;
  readonly expiry: bigint;
}

/** The destination of an output's Fog record. */
export interface FogHintTarget {
  /** The address that identifies the Fog service. */
  readonly address: PublicAddress;
  /** The address whose search keys find the record. Defaults to `address`. */
  readonly user?: PublicAddress;
}

/**
 * Returns the hint target for an output that an account pays to its own subaddress `owner`.
 *
 * The Android SDK queries Fog for the default address, and fails permanently on a record that belongs to neither the
 * default nor the change subaddress. Unlike in the reference, all other records therefore go to the change subaddress.
 * `FogAccount` always queries it, and the phone SDKs never do.
 */
export function chooseOwnHintTarget(reserved: ReservedSubaddresses, owner: PublicAddress): FogHintTarget {
  const { primaryAddress: address, standardChangeSubaddress: change = reserved.changeSubaddress } = reserved;
  const isKnownToPhones = [address, change].some((one) =>
    equalBytes(one.spendPublicKey, owner.spendPublicKey),
  );
  return { address, user: isKnownToPhones ? address : change };
}

/**
 * Returns the Fog hint for an output (02 section 2.18). If the address has no Fog report URL, returns a
 * fake hint that is indistinguishable from a real one.
 *
 * @throws TransactionError `FogPublicKey` (area `builder`), with the resolver's error as the cause.
 */
export function resolveFogHint(
  { address, user = address }: FogHintTarget,
  resolver: FogResolver | undefined,
  random: RandomBytes,
): ResolvedFogHint {
  if (address.fogReportUrl === "") return { eFogHint: fakeFogHint(random), expiry: MAX_TOMBSTONE_BLOCK };
  if (resolver === undefined)
    throw fogKeyError("the recipient uses Fog, but no Fog resolver was provided: set the fogResolver option");
  let key: FogPublicKey;
  try {
    key = resolver.resolve(address);
  } catch (cause) {
    throw fogKeyError("cannot resolve the recipient's Fog public key", cause);
  }
  return { eFogHint: encryptFogHint(key.ingressPublicKey, user, random), expiry: key.expiry };
}

function fogKeyError(message: string, cause?: unknown): TransactionError<"builder"> {
  return new TransactionError("builder", "FogPublicKey", message, { cause });
}
