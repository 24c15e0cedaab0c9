import type { AttestedMessage } from "@mobilecoin-ts/attestation";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { BlockProvider } from "@mobilecoin-ts/fog-blocks";
import { type RecoveryDatabase, RecoveryError } from "@mobilecoin-ts/recovery";
import { type Logger, linearDelays, sleep } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { IngestControllerMode, type IngestSummary } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { IngestError } from "../error.ts";
import { wasPublished } from "../procedures/keys.ts";
import type { Backups } from "./backups.ts";
import type { ChainCheck } from "./chain-check.ts";
import type { TrustedHalf } from "./enclave-handle.ts";
import { syncKeyRecords } from "./key-records.ts";
import type { Claim, LeaseKeeper } from "./lease-keeper.ts";
import type { ReportPublisher } from "./report-publisher.ts";
import type { ServerState } from "./server-state.ts";

export interface IngestControllerOptions {
  readonly enclave: TrustedHalf;
  readonly state: ServerState;
  readonly backups: Backups;
  readonly publisher: ReportPublisher;
  readonly lease: LeaseKeeper;
  readonly chain: ChainCheck;
  readonly localNodeId: string;
  readonly database: RecoveryDatabase;
  readonly blocks: BlockProvider;
  readonly logger: Logger;
}

/** Performs the state changes that operators and peers request (06 sections 2.7.4 and 2.7.6). */
export class IngestController {
  readonly #options: IngestControllerOptions;

  constructor(options: IngestControllerOptions) {
    this.#options = options;
  }

  /**
   * Starts scanning at the first block that has not been scanned with this server's key. Does nothing if the server is
   * already active.
   *
   * @throws IngestError `ServerNotIdle`, `AnotherActivePeer`, `KeyAlreadyRetired`, `KeyReportedLost`, `CreatingNewIngressKey`,
   * `LedgerNotSynced`, `WrongChain`, `PublishReport`; RecoveryError; BlockProviderError; any error from `Backups.prepare`
   */
  async activate(): Promise<void> {
    const { state, enclave, backups, lease, database } = this.#options;
    if (state.isActive) return;
    const { ingressPublicKey } = enclave.keys;
    await syncKeyRecords(this.#options);
    const known = await database.ingressKeyStatus(ingressPublicKey);
    if (!lease.isEnabled || known === undefined || !wasPublished(known)) return this.#activateWithPeers();

    // Nothing is locked during these waits, so they cannot delay a takeover.
    const [claim, reachable] = await Promise.all([
      this.#observe(ingressPublicKey),
      this.#probePeers(ingressPublicKey),
    ]);
    if (!state.isActive) await state.whileIdle(() => this.#startScanning(claim));
    await state.save();
    await backups.checkUp(reachable);
  }

  /**
   * Replaces the server that holds the lease of an existing key. Returns false if the lease has changed since it was seen.
   *
   * @throws the errors of `activate`
   */
  async takeOver(claim: Claim): Promise<boolean> {
    const { state } = this.#options;
    await Promise.all([syncKeyRecords(this.#options), this.#probePeers(claim.ingressPublicKey)]);
    try {
      await state.whileIdle(() => this.#startScanning(claim));
    } catch (error) {
      if (error instanceof IngestError && error.code === "AnotherActivePeer") return false;
      throw error;
    }
    await state.save();
    return true;
  }

  /** Activates once all peers are idle and hold the key. A new key needs their copies, and without leases, only they prevent two active servers. */
  async #activateWithPeers(): Promise<void> {
    const { state, enclave, backups, chain, lease, database, localNodeId } = this.#options;
    if (state.isActive) return;
    await state.whileIdle(async () => {
      await enclave.refreshEvidence();
      await chain.verify();
      const { ingressPublicKey } = enclave.keys;
      // A key that is registered but cannot be leased would block the view servers.
      if (lease.isEnabled) await database.coordination.watchLease(ingressPublicKey, localNodeId);
      await backups.prepare();
      if ((await database.ingressKeyStatus(ingressPublicKey)) === undefined)
        await this.#beginKey(ingressPublicKey);
      await this.#startScanning(await this.#observe(ingressPublicKey));
    });
    await state.save();
  }

  /** Returns a claim that the database accepts unless the key has a healthy holder. */
  async #observe(ingressPublicKey: Uint8Array): Promise<Claim> {
    const { database, lease } = this.#options;
    const seen = await database.coordination.observeLease(ingressPublicKey, lease.isEnabled);
    return { ingressPublicKey, reason: "requested", seen };
  }

  /** Claims a registered key, publishes it and starts scanning at its first unscanned block. */
  async #startScanning(claim: Claim): Promise<void> {
    const { state, enclave, chain, database } = this.#options;
    const { ingressPublicKey } = claim;
    const [originId] = await Promise.all([chain.verify(), enclave.evidence()]);
    await this.#becomeActive(claim, async () => {
      state.nextBlock = await this.#findNextBlock();
      state.endedInvocation =
        (await database.invocationOfBlock(ingressPublicKey, state.nextBlock - 1n)) ?? state.endedInvocation;
      await chain.bind(ingressPublicKey, originId, state.nextBlock);
      await this.#publish();
    });
  }

  /** Acquires the lease, runs `prepare` once no other server can store a block, and starts scanning. */
  async #becomeActive(claim: Claim, prepare: () => Promise<void>): Promise<void> {
    const { state, enclave, lease } = this.#options;
    if (!equalBytes(enclave.keys.ingressPublicKey, claim.ingressPublicKey)) {
      throw new IngestError("UnexpectedKeyInEnclave", "the ingress key changed during the activation; retry");
    }
    await lease.acquire(claim);
    try {
      await prepare();
    } catch (error) {
      lease.abandon();
      throw error;
    }
    state.becomeActive();
  }

  async #publish(): Promise<void> {
    const { state, publisher } = this.#options;
    const { retired, publicKeyExpiry } = await publisher.publish(state.nextBlock);
    if (retired && state.nextBlock > publicKeyExpiry) {
      throw new IngestError(
        "KeyAlreadyRetired",
        `the ingress key is retired, and all blocks up to ${publicKeyExpiry} have been scanned; run unretire to use it again, or generate new keys`,
      );
    }
  }

  /** Returns the peers that respond promptly. Throws if one is scanning without a lease, which the database cannot stop. */
  async #probePeers(key: Uint8Array): Promise<ServiceUri[]> {
    const peers = await this.#options.backups.probe(key);
    const unleased = peers.find(({ isScanning, usesLease }) => isScanning && !usesLease);
    if (unleased === undefined) return peers.map(({ uri }) => uri);
    throw new IngestError(
      "AnotherActivePeer",
      `peer ${unleased.uri} is active without a lease; restart it with --automatic-failover`,
    );
  }

  /** Returns the first unscanned block of this server's key, once both the database and the state file have its record. */
  async #findNextBlock(): Promise<bigint> {
    const { enclave, database } = this.#options;
    const { ingressPublicKey } = enclave.keys;
    await syncKeyRecords(this.#options);
    const known = await database.ingressKeyStatus(ingressPublicKey);
    if (known === undefined) {
      throw new RecoveryError(
        "MissingIngressKey",
        "the ingress key is in neither the recovery database nor the state file; restore a newer backup",
      );
    }
    return this.#firstUnscanned(ingressPublicKey, known.startBlock);
  }

  async #firstUnscanned(ingressPublicKey: Uint8Array, otherwise: bigint): Promise<bigint> {
    const last = await this.#options.database.lastScannedBlock(ingressPublicKey);
    return last === undefined ? otherwise : last + 1n;
  }

  async #beginKey(ingressPublicKey: Uint8Array): Promise<void> {
    const { blocks, database } = this.#options;
    const deferred = (await blocks.deferredBlockCount?.()) ?? 0n;
    if (deferred > 0n) {
      throw new IngestError(
        "LedgerNotSynced",
        `cannot start a new ingress key during a long ledger sync: ${deferred} downloaded blocks are not indexed yet; finish the sync or import, then activate again`,
      );
    }
    try {
      await database.newIngressKey(ingressPublicKey, await blocks.blockCount());
    } catch (cause) {
      if (!(cause instanceof RecoveryError) || cause.code !== "IngressKeyUnsuccessfulInsert") throw cause;
      throw new IngestError("CreatingNewIngressKey", "another server is registering this key; retry", cause);
    }
  }

  /**
   * Resumes scanning if the saved state was active and the lease is still this server's. Without a lease, all peers must
   * first confirm that they are idle. Keeps retrying while a peer or the database fails, unless the server is activated
   * or its key changes in the meantime.
   */
  async resume(saved: IngestSummary, signal: AbortSignal): Promise<void> {
    const { state, enclave, logger } = this.#options;
    if (saved.mode === IngestControllerMode.Active) {
      const { ingressPublicKey } = enclave.keys;
      const wasToldElse = () =>
        state.isActive || !equalBytes(enclave.keys.ingressPublicKey, ingressPublicKey);
      for (const pause of linearDelays(1_000, 30_000)()) {
        if (signal.aborted || wasToldElse()) break;
        try {
          await this.#goOn(saved);
          break;
        } catch (error) {
          if (!isWorthWaiting(error)) {
            state.keyToResume = undefined;
            logger.error({ err: error }, "Could not restore state from state file. Starting in idle instead");
            break;
          }
          logger.warn({ err: error, retryMs: pause }, "Retry to restore state on connection error");
          await sleep(pause, signal).catch(() => undefined);
        }
      }
    }
    if (!signal.aborted && !state.isActive) {
      state.keyToResume = undefined;
      await this.#endInvocation();
    }
    await state.save();
  }

  async #goOn({ ingressPubkey, nextBlockIndex }: IngestSummary): Promise<void> {
    const { state, enclave, backups, lease, database, localNodeId, logger } = this.#options;
    const { ingressPublicKey } = enclave.keys;
    if (ingressPubkey === undefined || !equalBytes(ingressPubkey.data, ingressPublicKey)) {
      throw new IngestError(
        "IngressKeyMismatch",
        "the ingress key in the saved state does not match the enclave's key",
      );
    }
    const findNextBlock = async () => {
      // The last block may have been stored in the database but not recorded in the state file.
      const unscanned = await this.#firstUnscanned(ingressPublicKey, nextBlockIndex);
      return unscanned > nextBlockIndex ? unscanned : nextBlockIndex;
    };
    // A restored database must learn of a retirement before this server can publish again.
    await syncKeyRecords(this.#options);
    const seen = lease.isEnabled
      ? await database.coordination.watchLease(ingressPublicKey, localNodeId)
      : undefined;

    // Nothing is locked while the peers are queried, so an unreachable one cannot block `activate`.
    let claim: Claim = { ingressPublicKey, reason: seen === undefined ? "requested" : "restarted", seen };
    if (!lease.isEnabled || seen?.state === "unleased") {
      await backups.requireAllIdle();
      await findNextBlock();
      claim = await this.#observe(ingressPublicKey);
      // The database may have taken long enough for a peer to be activated.
      await backups.requireAllIdle();
    } else if (seen === undefined || seen.holder === localNodeId) {
      await this.#probePeers(ingressPublicKey);
    } else {
      return logger.info(
        { holder: seen.holder },
        "another server has taken over, so this one starts as a backup",
      );
    }
    if (state.isActive) return;
    await state.whileIdle(() =>
      this.#becomeActive(claim, async () => {
        state.nextBlock = await findNextBlock();
      }),
    );
  }

  /**
   * Decommissions the last egress key, so that wallets expect no more search keys from it. The key is abandoned even if
   * the database call fails.
   */
  async #endInvocation(): Promise<void> {
    const { state, database, logger } = this.#options;
    const ended = state.invocation ?? state.endedInvocation;
    state.invocation = undefined;
    state.endedInvocation = undefined;
    if (ended === undefined) return;
    try {
      // In another database, the id would name another server's invocation.
      await syncKeyRecords(this.#options);
      await database.decommissionIngestInvocation(ended);
    } catch (error) {
      logger.error(
        { err: error, invocation: ended.toString() },
        "Could not decommission our ingest invocation id, it will be leaked",
      );
    }
  }

  /**
   * Stops scanning and rotates the egress key, because some search key counters may have advanced for records that were
   * never stored.
   */
  async retreat(): Promise<void> {
    const { state, enclave, lease } = this.#options;
    state.becomeIdle();
    await state.whileIdle(async () => {
      await lease.release();
      await this.#endInvocation();
      await enclave.renewEgressKey();
    });
    await state.save();
  }

  /**
   * Moves an active server's position back to the end of the database, after restoring any lost key records. The
   * caller must rotate the egress key before it scans. @throws RecoveryError
   */
  async rewindToDatabase(): Promise<void> {
    const { state, enclave, database } = this.#options;
    const { ingressPublicKey } = enclave.keys;
    const unscanned = await this.#findNextBlock();
    // If another server has advanced in the meantime, keep the position so that this one backs off at its next block.
    let { nextBlock } = state;
    if (unscanned < nextBlock) nextBlock = unscanned;
    state.endedInvocation = await database.invocationOfBlock(ingressPublicKey, nextBlock - 1n);
    state.invocation = undefined;
    state.nextBlock = nextBlock;
    await state.save();
  }

  /** Generates new ingress and egress keys. @throws IngestError `ServerNotIdle`, `LastKeyHolder`; RecoveryError */
  async newKeys(): Promise<void> {
    const { state, enclave, backups } = this.#options;
    await state.whileIdle(async () => {
      // The key may have been finished or reported lost a moment ago.
      await syncKeyRecords(this.#options);
      await backups.requireReplaceableKey(state.peers.others);
      await this.#endInvocation();
      await enclave.renewKeys();
    });
    await state.save();
    enclave.refreshEvidenceSoon();
  }

  /**
   * Fetches and installs the ingress key of the peer at `uri`.
   *
   * @throws IngestError `ServerNotIdle`, `LastKeyHolder`, `Connection`; RecoveryError
   */
  async syncKeysFromRemote(uri: ServiceUri): Promise<void> {
    const { state, enclave, backups } = this.#options;
    await state.whileIdle(async () => {
      await syncKeyRecords(this.#options);
      await backups.requireReplaceableKey([uri, ...state.peers.others]);
      await enclave.refreshEvidence();
      using peer = backups.connect(uri);
      await peer.takeIngressKey((message) => enclave.installIngressKey(message));
    });
    await state.save();
    await enclave.refreshEvidence();
  }

  /** Installs an ingress key sent by a peer. @throws IngestError `ServerNotIdle`; EnclaveError */
  async installIngressKey(message: AttestedMessage): Promise<void> {
    const { state, enclave } = this.#options;
    if (!(await state.whileIdle(() => enclave.installIngressKey(message)))) return;
    await state.save();
    enclave.refreshEvidenceSoon();
  }

  /** Retires or unretires this server's key, which stops or resumes report publishing on every server that holds it. */
  async retire(isRetired: boolean): Promise<void> {
    const { database, enclave } = this.#options;
    await syncKeyRecords(this.#options);
    await database.retireIngressKey(enclave.keys.ingressPublicKey, isRetired);
    await syncKeyRecords(this.#options);
  }
}

/** Returns whether resuming may succeed later. An operator can fix any database failure, including a wrong URL. */
function isWorthWaiting(error: unknown): boolean {
  if (!(error instanceof IngestError)) return true;
  return ["Connection", "ServerNotIdle", "StateFileRejected", "WrongChain"].includes(error.code);
}
