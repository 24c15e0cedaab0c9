/**
 * Every change to an ingress key is decided here, from the stored facts and the request (ADR 0022). A key's start block
 * never changes, its expiry never shrinks, and a lost key stays lost. Every block in which senders may have used a key
 * is therefore either scanned or reported as missed.
 *
 * A lost key's missed range starts at its first unscanned block, and ends at the later of its recorded expiry and the
 * network's height plus the expiry window. A finished key has none. A range omits the blocks of existing ranges, because
 * the iOS SDK counts a payment once for each range that contains it.
 */

import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { CodedError } from "@mobilecoin-ts/runtime";
import { assertInvariant } from "@mobilecoin-ts/runtime/internal";
import { greatest } from "./block-ranges.ts";
import { RecoveryError } from "./error.ts";
import {
  findKey,
  firstUnscannedBlock,
  type IngressKeyRecord,
  type IngressKeyStatus,
  isOutstanding,
  type SavedIngressKey,
} from "./ingress-keys.ts";
import type { LeaseRecord } from "./leases.ts";

/** The traces that running servers leave. Only a change between two readings proves that a server is running. */
export interface KeyActivity {
  readonly lease: LeaseRecord | undefined;
  readonly lastScannedBlock: bigint | undefined;
  /** The time at which a backup with the key last checked the lease. */
  readonly watchedAt: string | undefined;
}

export interface KeyFacts {
  /** All keys, including retired and lost ones. */
  readonly keys: readonly IngressKeyRecord[];
  /** The ids of the origin blocks that the database is bound to. */
  readonly originIds: readonly Uint8Array[];
  /** The current activity of the requested key. */
  readonly activity: KeyActivity | undefined;
}

/** A lost ingress key, with the latest expiry that it may have had. */
export type KeyLoss = Pick<SavedIngressKey, "ingressPublicKey" | "startBlock" | "publicKeyExpiry">;

/** A server's request to be the one that scans with a key. */
export interface KeyClaim {
  readonly ingressPublicKey: Uint8Array;
  /** The server's responder id. */
  readonly holder: string;
  readonly usesLease: boolean;
  /** An operator's request, the restart of the holder, or the failure that a backup has observed. */
  readonly reason: "requested" | "restarted" | "released" | "silent" | "stalled";
  /** The lease on which the server has based the claim. */
  readonly seen: LeaseRecord | undefined;
}

interface Observed {
  /** The key's activity a few heartbeats ago. If it is omitted, the caller vouches that no server uses the key. */
  readonly observed?: KeyActivity | undefined;
}

interface Requests {
  register: { readonly startBlock: bigint };
  publish: { readonly publicKeyExpiry: bigint };
  retire: { readonly retired: boolean };
  claim: KeyClaim;
  /** Reports a key as lost. Without `network`, the caller vouches that the stored expiry is current. */
  lose: Observed & { readonly network?: { readonly blockCount: bigint; readonly expiryWindow: bigint } };
  /** Makes a missed range reach an expiry after a restore, even if the key is unknown or already lost. */
  cover: Observed & KeyLoss;
  /** Writes back a record that the database has lost. */
  writeBack: Observed &
    SavedIngressKey & {
      readonly file?: { readonly originId: Uint8Array; readonly keys: readonly SavedIngressKey[] };
    };
}

export type KeyRequest<Kind extends keyof Requests = keyof Requests> = {
  [K in Kind]: { readonly kind: K; readonly ingressPublicKey: Uint8Array } & Requests[K];
}[Kind];

export interface KeyDecision {
  readonly status: IngressKeyStatus;
  /** Whether a claim counts toward the backoff of later takeovers. */
  readonly isFailover?: boolean;
}

type KeyChangeErrorCode =
  "AnotherActivePeer" | "KeyInUse" | "KeyReportedLost" | "LedgerNotSynced" | "WrongChain";

/** The reason that a change to a key is unsafe. The transaction has changed nothing. */
export class KeyChangeError extends CodedError<KeyChangeErrorCode> {
  constructor(code: KeyChangeErrorCode, message: string) {
    super("KeyChangeError", code, message);
  }
}

/**
 * Returns a key's state after a request.
 *
 * @throws KeyChangeError; RecoveryError `MissingIngressKey`, `IngressKeyUnsuccessfulInsert`
 */
export function decideKeyChange(facts: KeyFacts, request: KeyRequest): KeyDecision {
  const stored = findKey(facts.keys, request.ingressPublicKey);
  const { startBlock, publicKeyExpiry, retired, lost } = decideStatus(facts, stored, request);
  const status = { startBlock, publicKeyExpiry, retired, lost };
  if (stored !== undefined) assertInvariants(stored, status, request);

  if (lost && stored?.lost === false && "observed" in request) requireAbandoned(facts, request);
  if (request.kind !== "claim") return { status };
  const lease = facts.activity?.lease;
  requireClaimable(status, lease, request);
  const hasFailed = request.reason === "silent" || request.reason === "stalled";
  return { status, isFailover: hasFailed && lease?.state === "held" };
}

function decideStatus(
  facts: KeyFacts,
  stored: IngressKeyRecord | undefined,
  request: KeyRequest,
): IngressKeyStatus {
  if (request.kind === "register") {
    if (stored === undefined) {
      const startBlock = greatest(request.startBlock, countScannedBlocks(facts));
      return { startBlock, publicKeyExpiry: 0n, retired: false, lost: false };
    }
    throw new RecoveryError(
      "IngressKeyUnsuccessfulInsert",
      "the ingress key already exists in the recovery database",
    );
  }
  if (request.kind === "writeBack") return writeBack(facts, stored, request);
  if (request.kind === "cover") {
    return stored ? lose(stored, request.publicKeyExpiry) : { ...request, retired: false, lost: true };
  }

  if (stored === undefined) {
    throw new RecoveryError("MissingIngressKey", "ingress key not found in the recovery database");
  }
  switch (request.kind) {
    case "claim":
      return stored;
    case "retire":
      return { ...stored, retired: request.retired };
    case "publish":
      if (stored.retired || stored.lost) return stored;
      return { ...stored, publicKeyExpiry: greatest(stored.publicKeyExpiry, request.publicKeyExpiry) };
    case "lose": {
      const { network } = request;
      if (network === undefined || !isOutstanding(stored)) return { ...stored, lost: true };
      requireCurrentLedger(facts, stored, network.blockCount);
      return lose(stored, network.blockCount + network.expiryWindow);
    }
  }
}

/** Any database may be a restored one, so the stored expiry is final only for a key that is finished. */
function lose(stored: IngressKeyRecord, latestExpiry: bigint): IngressKeyStatus {
  if (isFinished(stored)) return { ...stored, lost: true };
  return { ...stored, publicKeyExpiry: greatest(stored.publicKeyExpiry, latestExpiry), lost: true };
}

function writeBack(
  facts: KeyFacts,
  stored: IngressKeyRecord | undefined,
  saved: KeyRequest<"writeBack">,
): IngressKeyStatus {
  const { file } = saved;
  if (file !== undefined) {
    if (facts.originIds.some((id) => !equalBytes(id, file.originId))) {
      throw new KeyChangeError("WrongChain", "it belongs to another chain than the recovery database");
    }
    // A state file lists every key of its database, so it shares a key with each backup that has one.
    const isShared = ({ ingressPublicKey }: SavedIngressKey) =>
      findKey(facts.keys, ingressPublicKey) !== undefined;
    if (facts.keys.length > 0 && !file.keys.some(isShared)) {
      throw new KeyChangeError(
        "WrongChain",
        "it belongs to another chain or another Fog, because the recovery database has none of its ingress keys",
      );
    }
    for (const { ingressPublicKey, publicKeyExpiry } of file.keys.filter(({ lost }) => lost)) {
      const known = findKey(facts.keys, ingressPublicKey);
      if (known === undefined || known.publicKeyExpiry <= publicKeyExpiry) continue;
      // Once an operator has reported the loss again, the file may add its keys, but no missed range.
      if (known.lost && !saved.lost) continue;
      const key = bytesToHex(ingressPublicKey);
      throw new KeyChangeError(
        "KeyInUse",
        `it records the loss of the ingress key ${key}, which was still used afterwards`,
      );
    }
  }
  if (stored === undefined) return saved;

  const lost = stored.lost || saved.lost;
  if (saved.publicKeyExpiry < stored.publicKeyExpiry) return { ...stored, lost };
  // A later expiry shows that the key was published after any stored retirement.
  const retired = saved.retired || (stored.retired && saved.publicKeyExpiry === stored.publicKeyExpiry);
  return { ...stored, publicKeyExpiry: saved.publicKeyExpiry, retired, lost };
}

function requireCurrentLedger(facts: KeyFacts, stored: IngressKeyRecord, blockCount: bigint): void {
  const others = facts.keys.filter((key) => key !== stored && !key.lost);
  const expected = greatest(countScannedBlocks(facts), ...others.map(firstUnscannedBlock));
  if (blockCount >= expected) return;
  throw new KeyChangeError(
    "LedgerNotSynced",
    `this server's ledger is behind, so the missed range would end too early: expected at least ${expected} blocks, got ${blockCount}; retry once it has caught up, or use the active server`,
  );
}

function requireAbandoned(
  { activity }: KeyFacts,
  { ingressPublicKey, observed }: KeyRequest & Observed,
): void {
  if (observed === undefined || isSameActivity(observed, activity)) return;
  throw keyInUse(
    ingressPublicKey,
    "an ingest server is scanning with it, or holds it and is waiting to take over",
  );
}

function requireClaimable(status: IngressKeyStatus, lease: LeaseRecord | undefined, claim: KeyClaim): void {
  if (status.lost) {
    throw new KeyChangeError(
      "KeyReportedLost",
      "the ingress key was reported lost, so wallets scan its blocks themselves; generate new keys",
    );
  }
  if (mayReplace(lease, claim)) return;
  throw new KeyChangeError(
    "AnotherActivePeer",
    `${lease?.holder ?? "another server"} is active with the ingress key; stop that server first if you want to replace it`,
  );
}

function mayReplace(lease: LeaseRecord | undefined, { reason, seen, holder, usesLease }: KeyClaim): boolean {
  if (reason === "requested") return !needsObservation(lease, usesLease) || isSameLease(seen, lease);
  if (lease === undefined || lease.state === "unleased") return false;
  if (lease.epoch !== seen?.epoch) return false;
  if (reason === "restarted") return lease.holder === holder;
  return reason === "stalled" ? lease.nextBlock === seen.nextBlock : lease.heartbeat === seen.heartbeat;
}

/**
 * Returns whether an operator can replace a lease only after it has been silent. Among servers without leases, the peer
 * checks decide instead, as in the reference.
 */
export function needsObservation(lease: LeaseRecord | undefined, usesLease: boolean): boolean {
  return lease?.state === "held" || (lease?.state === "unleased" && usesLease);
}

export function isSameLease(a: LeaseRecord | undefined, b: LeaseRecord | undefined): boolean {
  return a?.epoch === b?.epoch && a?.heartbeat === b?.heartbeat && a?.nextBlock === b?.nextBlock;
}

export function isSameActivity(a: KeyActivity, b: KeyActivity | undefined): boolean {
  return (
    isSameLease(a.lease, b?.lease) &&
    a.lastScannedBlock === b?.lastScannedBlock &&
    a.watchedAt === b?.watchedAt
  );
}

function isFinished(key: IngressKeyRecord): boolean {
  return !isOutstanding({ ...key, lost: false });
}

function countScannedBlocks({ keys }: KeyFacts): bigint {
  return greatest(0n, ...keys.map(({ lastScannedBlock = -1n }) => lastScannedBlock + 1n));
}

function keyInUse(key: Uint8Array, reason: string): KeyChangeError {
  return new KeyChangeError("KeyInUse", `the ingress key ${bytesToHex(key)} is not lost, because ${reason}`);
}

function assertInvariants(before: IngressKeyRecord, after: IngressKeyStatus, { kind }: KeyRequest): void {
  assertInvariant(after.startBlock === before.startBlock, "a key's start block never changes");
  assertInvariant(after.publicKeyExpiry >= before.publicKeyExpiry, "a key's expiry never shrinks");
  assertInvariant(after.lost || !before.lost, "a lost key stays lost");
  if (after.publicKeyExpiry === before.publicKeyExpiry || kind === "writeBack") return;
  assertInvariant(!isFinished(before), "a finished key gains no blocks");
  assertInvariant(!before.lost || kind === "cover", "only a restore extends a missed range");
}
