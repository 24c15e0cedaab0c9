/**
 * Keeps an ingest server running on this host for every ingress key that has blocks to scan. Each round derives its steps
 * from the database, the state files and the other hosts. It never loses a key, deletes a state file, or creates any key
 * but a site's first one. A key that an earlier release's enclave has sealed gets that release's server.
 */

import { existsSync, rmSync } from "node:fs";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { readSealRoot } from "@mobilecoin-ts/enclave/internal";
import { IngestClient, IngestError, type IngestServer, isOutstanding } from "@mobilecoin-ts/fog-ingest";
import { readKeys } from "@mobilecoin-ts/fog-ingest/internal";
import { type IngressKeyRecord, RecoveryError } from "@mobilecoin-ts/recovery";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { type Logger, MetricsRegistry } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { EnclaveIds } from "../config/site-enclaves.ts";
import { formatClock } from "../parts/clock-metric.ts";
import { mergeMetrics } from "../parts/merge-metrics.ts";
import { createPrivateUri, nameIngestServer, startPrivatePort } from "../ports/private-port.ts";
import { createLoopbackUri } from "../servers/client-servers.ts";
import type { Host, HostRegistry } from "./host-registry.ts";
import { IngestSlots, type SlotOptions } from "./ingest-slots.ts";
import type { KeyProblem } from "./key-status.ts";
import { PreviousServer, type StartPreviousServer } from "./previous-server.ts";
import { listSealedKeys, recordEnclave, type SealedKey } from "./sealed-keys.ts";
import { isStranded } from "./stranded-key.ts";

/** The deadline for a call that involves another host or the ledger. */
const CALL_TIMEOUT_MS = 10_000;
const RESTORE_ADVICE =
  "check the database URL, and start a host that has the key; if there is none, run: mobilecoin fog restore";

export interface KeyKeeperOptions {
  /** This host's private address. */
  readonly address: string;
  /** The ids of this release's enclaves. */
  readonly enclaveIds: EnclaveIds;
  readonly startPreviousServer: StartPreviousServer;
  /** Called once no host and no key needs an earlier release's enclaves. */
  readonly finishUpgrade: () => Promise<void>;
  readonly directory: string;
  /** The file whose existence permits the site's first key. */
  readonly firstStartFile: string;
  /** The site's hosts. A trial on the embedded database has none. */
  readonly registry: HostRegistry | undefined;
  readonly server: Pick<SlotOptions, "blocks" | "database" | "enclave" | "userCapacity" | "pollSleep">;
  readonly readNetworkBlockCount: (signal: AbortSignal) => Promise<bigint>;
  /** Adopts any newer files of the other hosts, and returns this host's. */
  readonly exchangeFiles: (others: readonly Host["files"][]) => Host["files"];
  /** Returns metrics about the whole host, which only the private port serves. */
  readonly readHostMetrics?: () => Promise<string>;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  readonly onFatal: (error: unknown) => void;
}

export class KeyKeeper implements AsyncDisposable {
  readonly options: KeyKeeperOptions;
  readonly slots: IngestSlots;
  /** The other hosts, the database's keys and the problems, as of the last round. */
  hosts: readonly Host[] = [];
  records: readonly IngressKeyRecord[] = [];
  problems: readonly KeyProblem[] = [];
  /** Whether a procedure needs a new key, which the other hosts then copy. */
  isOffering = false;
  readonly #metrics = new Map<number, MetricsRegistry>();
  /** The state files that a server has rejected, with the reasons. They are tried again after a restart. */
  readonly #unusable = new Map<number, string>();
  /** The servers of earlier releases, by slot. */
  readonly #previous = new Map<number, PreviousServer>();
  #isUpgradeFinished = false;
  #sealed: readonly SealedKey[] = [];
  /** The sealing key with which the simulated enclaves started. */
  #sealRoot: Uint8Array | undefined;
  #found: KeyProblem[] = [];
  #offer: IngestServer | undefined;
  #privatePort: AsyncDisposable | undefined;
  #round: Promise<unknown> = Promise.resolve();

  constructor(options: KeyKeeperOptions) {
    this.options = options;
    this.slots = new IngestSlots(options.directory);
  }

  /** The server with the new key, after a round in which `isOffering` was set. */
  get offer(): IngestServer | undefined {
    return this.#offer;
  }

  /** Whether this host holds every key that has blocks to scan, apart from those that it can never copy, and there is one. */
  get isReady(): boolean {
    const keys = this.#listOutstanding();
    const isSettled = (key: string) => this.findSlot(key) !== undefined || this.isStranded(key);
    return (
      keys.length > 0 &&
      keys.every(isSettled) &&
      this.#previous.values().every(({ state }) => state !== "silent")
    );
  }

  /** Returns whether a server on this host is scanning with a key. */
  isActive(key: string): boolean {
    const slot = this.findSlot(key);
    if (slot === undefined) return false;
    return this.slots.running.get(slot)?.isActive ?? this.#previous.get(slot)?.state === "active";
  }

  /** Returns whether a key is in an earlier release's enclave, on this host or else only on another. */
  isOutdated(key: string): boolean {
    const slot = this.findSlot(key);
    return slot === undefined ? this.isStranded(key) : this.#previous.has(slot);
  }

  /** Returns whether a running host lacks a key that it can never copy, because only an earlier release's enclave has it. */
  isStranded(key: string): boolean {
    const own = { enclave: this.options.enclaveIds.ingest, servers: this.#listServers() };
    return isStranded(key, [own, ...this.hosts.filter(({ isRunning }) => isRunning)]);
  }

  /** Runs a round after any that is in progress. @throws RecoveryError; EnclaveError */
  reconcile(): Promise<void> {
    const round = this.#round.then(() => this.#reconcile());
    // The caller receives the error.
    this.#round = round.catch(() => undefined);
    return round;
  }

  /** Returns the slot of the server on this host that holds a key. */
  findSlot(key: string): number | undefined {
    return this.#listServers().find((server) => server.key === key)?.slot;
  }

  /** Returns the operator URIs of the servers that hold a key, starting with this host's. */
  listHolders(key: string): ServiceUri[] {
    const slot = this.findSlot(key);
    const local = slot === undefined ? [] : [createLoopbackUri("fogIngest", this.#findOperatorPort(slot))];
    return [...local, ...this.#listRemote("fogIngest", (server) => server.key === key)];
  }

  async readMetrics(): Promise<string> {
    const texts = await Promise.all([
      ...this.#metrics.values().map((metrics) => metrics.text()),
      ...this.#previous.values().map((server) => server.readMetrics()),
    ]);
    return mergeMetrics([...texts, formatClock()]);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Stop the servers without waiting for the round, so that another host can take over immediately.
    const stopServers = () =>
      Promise.all([this.slots, ...this.#previous.values()].map((server) => server[Symbol.asyncDispose]()));
    await Promise.all([stopServers(), this.#round]);
    await Promise.all([stopServers(), this.#privatePort?.[Symbol.asyncDispose]()]);
  }

  async #reconcile(): Promise<void> {
    const { registry, address, firstStartFile, server, logger, signal } = this.options;
    signal.throwIfAborted();
    this.#found = [];
    // A key is registered before its offer ends, so read the offers first.
    const all = await registry?.read();
    this.hosts = all?.filter((host) => host.address !== address) ?? [];
    this.records = await readKeys(server.database);
    this.#readSealedKeys();
    const wasUsed = this.records.length > 0 || this.#sealed.some(({ use }) => use !== "spare");
    if (wasUsed || all?.length === 0) rmSync(firstStartFile, { force: true });

    await this.#startNeededServers();
    await this.#supervisePreviousServers();
    await this.#copyMissingKeys();
    this.#offer = this.isOffering ? (this.#offer ?? (await this.#startSpare())) : undefined;
    if (existsSync(firstStartFile)) await this.#createFirstKey();
    else await this.#activateUnleasedKeys();
    await this.#stopUnneededServers();
    this.#checkSealRoot();
    await this.#announce(all?.find((host) => host.address === address));
    await this.#finishUpgrade();

    for (const { message, advice } of this.#found) {
      if (this.problems.some((known) => known.message === message)) continue;
      logger.warn({ problem: message, advice }, "the ingress key needs attention");
    }
    this.problems = this.#found;
  }

  #readSealedKeys(): void {
    this.#sealed = listSealedKeys(this.slots, this.records, this.options.enclaveIds.ingest, (file, error) =>
      this.#report(
        `cannot read ${file}: ${reasonOf(error)}`,
        "restore the file from a backup, or move it elsewhere",
      ),
    );
  }

  async #startNeededServers(): Promise<void> {
    for (const { slot, key, use, enclave } of this.#sealed) {
      const isWanted = use === "needed" || this.#listOffered().includes(key);
      if (!isWanted || enclave !== this.options.enclaveIds.ingest || this.findSlot(key) !== undefined)
        continue;
      await this.#start(slot);
      const reason = this.#unusable.get(slot);
      if (reason !== undefined) this.#report(reason, "correct the cause, and restart fog run");
    }
  }

  async #supervisePreviousServers(): Promise<void> {
    const { address, enclaveIds, startPreviousServer, logger, signal } = this.options;
    for (const { slot, key, use, enclave } of this.#sealed) {
      if (use !== "needed" || enclave === enclaveIds.ingest || this.findSlot(key) !== undefined) continue;
      signal.throwIfAborted();
      const order = {
        enclave,
        stateFile: this.slots.findStateFile(slot),
        localNodeId: nameIngestServer(address, slot),
      };
      this.#previous.set(slot, new PreviousServer(key, order, startPreviousServer, logger));
    }

    for (const [slot, server] of this.#previous) {
      await server.check();
      const isFinished = this.#sealed.some((key) => key.slot === slot && key.use === "finished");
      // An active server ends its invocation at the block after its key's expiry.
      if (isFinished && server.state !== "active") {
        await server[Symbol.asyncDispose]();
        this.#previous.delete(slot);
      } else if (server.state === "silent") {
        this.#report(
          `the previous release's ingest server ${server.failure === undefined ? "is starting, or does not respond" : `is not running: ${server.failure}`}`,
          "fog run keeps restarting it; if this lasts, check this host's log, and that the previous release is still installed",
        );
      }
    }
  }

  /** Reports when every key is in this release's enclave, and every registered host has last run this release's enclaves. */
  async #finishUpgrade(): Promise<void> {
    const { enclaveIds, finishUpgrade } = this.options;
    if (this.#isUpgradeFinished || !this.#hasEveryKey() || this.#previous.size > 0) return;
    const isUpgraded = ({ enclave, viewEnclave, ledgerEnclave }: Host) =>
      enclave === enclaveIds.ingest && viewEnclave === enclaveIds.view && ledgerEnclave === enclaveIds.ledger;
    if (!this.hosts.every(isUpgraded)) return;
    await this.#attempt("cannot update wallets.json", "restore the file from a backup", async () => {
      await finishUpgrade();
      this.#isUpgradeFinished = true;
    });
  }

  async #copyMissingKeys(): Promise<void> {
    for (const key of [...this.#listOutstanding(), ...this.#listOffered()]) {
      const sources = this.#listRemote(
        "ingestPeer",
        (server) => server.key === key && server.enclave === this.options.enclaveIds.ingest,
      );
      for (const source of sources) {
        if (this.findSlot(key) !== undefined) break;
        using client = this.#connect(await this.#startSpare());
        await this.#attempt(
          `cannot copy the ingress key from ${source.address}`,
          "check that host's peer_address, and that this host can reach it",
          () => client.syncKeysFromRemote(source.href),
        );
        this.#readSealedKeys();
      }
      if (this.listHolders(key).length === 0)
        this.#report(`no running host has the ingress key ${key}`, RESTORE_ADVICE, "restoreKey");
    }
  }

  async #createFirstKey(): Promise<void> {
    const { firstStartFile, readNetworkBlockCount, server, signal } = this.options;
    const spare = await this.#startSpare();
    await this.#attempt(
      "cannot create the first ingress key yet",
      "check the network's nodes and archives",
      async () => {
        const blockCount = await readNetworkBlockCount(signal);
        using client = this.#connect(spare, CALL_TIMEOUT_MS / 2_000);
        await client.checkReadiness(blockCount);
        // View reports no height until a block is scanned, so start with the latest one instead of waiting for the next.
        if (blockCount > 1n) await server.database.newIngressKey(spare.ingressPublicKey, blockCount - 1n);
        await spare.activate();
        rmSync(firstStartFile, { force: true });
        this.records = await readKeys(server.database);
      },
    );
  }

  /** Activates the keys that no backup would take over, because an interrupted start or a restore has left no lease. */
  async #activateUnleasedKeys(): Promise<void> {
    const hasKey = this.#sealed.some(({ use }) => use === "needed");
    if (!hasKey && this.#listOutstanding().length === 0)
      this.#report(
        "the database has no ingress key",
        `if this Fog is new, wait until its first host is ready; otherwise, ${RESTORE_ADVICE}`,
        "restoreKey",
      );
    for (const { slot, key } of this.#listServers()) {
      const record = this.records.find((other) => bytesToHex(other.ingressPublicKey) === key);
      if (record === undefined || !isOutstanding(record)) continue;
      const own = this.slots.running.get(slot);
      const previous = this.#previous.get(slot);
      const idle = own?.isActive === false ? own : previous?.state === "idle" ? previous : undefined;
      if (idle === undefined) continue;
      const { lease } = await this.options.server.database.coordination.readActivity(record.ingressPublicKey);
      if (lease !== undefined && lease.state !== "unleased") continue;
      await this.#attempt("cannot activate the ingress key", "check this host's log", () => idle.activate());
    }
  }

  async #stopUnneededServers(): Promise<void> {
    this.#readSealedKeys();
    const { running } = this.slots;
    for (const { slot, key, use } of this.#sealed) {
      const server = running.get(slot);
      if (server === undefined) continue;
      // An active server ends its invocation at the block after its key's expiry.
      const isWanted =
        use === "needed" || server.isActive || server === this.#offer || this.#listOffered().includes(key);
      const isWaitingForKey = use === "spare" && !this.#hasEveryKey();
      if (!this.#unusable.has(slot) && (isWanted || isWaitingForKey)) continue;
      await this.slots.stop(slot);
      this.#metrics.delete(slot);
    }
    // Without any server, no metric would show that a key is missing.
    if (running.size === 0 && !this.#hasEveryKey()) await this.#startSpare();
  }

  /** Reports if simulated enclaves could not unseal their keys again. They read the sealing key only when they start. */
  #checkSealRoot(): void {
    const { enclave } = this.options.server;
    const hasKey = this.#sealed.some(({ slot, use }) => use === "needed" && this.slots.running.has(slot));
    if (enclave.kind === "gramine" || !hasKey) return;
    const stored = readSealRoot(enclave.sealFolder);
    this.#sealRoot ??= stored;
    if (stored && this.#sealRoot && equalBytes(stored, this.#sealRoot)) return;
    this.#report(
      `the sealing key in ${enclave.sealFolder} is missing or has changed, so this host cannot read its ingress keys after a restart`,
      "copy it from the host's backup before you restart; see Lost keys in docs/operators/fog-replace-host.md",
    );
  }

  async #announce(stored: Host | undefined): Promise<void> {
    const { registry, address, enclaveIds, exchangeFiles, logger } = this.options;
    if (registry === undefined) return;
    if (this.hosts.length > 0) {
      await this.#attempt(
        "cannot open the private port",
        "set peer_address to an address of this host",
        async () => {
          this.#privatePort ??= await startPrivatePort({
            address,
            password: registry.password,
            findOperatorPort: (slot) => this.#findOperatorPort(slot),
            findPeerPort: (slot) => this.slots.running.get(slot)?.peerUri.port,
            readMetrics: async () =>
              mergeMetrics(await Promise.all([this.readMetrics(), this.options.readHostMetrics?.() ?? ""])),
            logger,
          });
        },
      );
    }
    let files = stored?.files ?? {};
    await this.#attempt(
      "cannot share this host's certificates",
      "restore the file from a backup",
      async () => {
        files = exchangeFiles(this.hosts.map((host) => host.files));
      },
    );
    const offeredKey = this.#offer && bytesToHex(this.#offer.ingressPublicKey);
    await registry.announce(
      address,
      {
        files,
        enclave: enclaveIds.ingest,
        viewEnclave: enclaveIds.view,
        ledgerEnclave: enclaveIds.ledger,
        servers: this.#listServers(),
        offeredKey,
      },
      stored,
    );
  }

  /** Returns a running server whose key is neither registered nor offered. */
  async #startSpare(): Promise<IngestServer> {
    const taken = [...this.#listOffered(), this.#offer && bytesToHex(this.#offer.ingressPublicKey)];
    const spare = this.#sealed.find(
      ({ slot, key, use }) => use === "spare" && !taken.includes(key) && !this.#unusable.has(slot),
    );
    const server = await this.#start(spare?.slot ?? this.slots.next);
    this.#readSealedKeys();
    return server ?? this.#startSpare();
  }

  /** Returns a slot's server, and starts it if necessary. Returns undefined if its state file is unusable. */
  async #start(slot: number): Promise<IngestServer | undefined> {
    const { address, enclaveIds, server, logger, signal, onFatal } = this.options;
    if (this.#unusable.has(slot)) return undefined;
    if (this.slots.running.has(slot)) return this.slots.running.get(slot);
    signal.throwIfAborted();
    const onError = (error: unknown): void => {
      const isFileError =
        error instanceof IngestError && ["StateFileRejected", "IngressKeyUnavailable"].includes(error.code);
      if (isFileError)
        this.#unusable.set(slot, `cannot use ${this.slots.findStateFile(slot)}: ${error.message}`);
      else if (!(error instanceof RecoveryError)) onFatal(error);
    };
    const metrics = new MetricsRegistry({ program: "fog_ingest_server", labels: { part: `ingest-${slot}` } });
    const localNodeId = nameIngestServer(address, slot);
    try {
      await this.slots.start(slot, {
        ...server,
        localNodeId,
        automaticFailover: true,
        metrics,
        logger,
        signal,
        onFatal: onError,
      });
    } catch (error) {
      onError(error);
      if (this.#unusable.has(slot)) return undefined;
      throw error;
    }
    recordEnclave(this.slots, slot, enclaveIds.ingest);
    this.#metrics.set(slot, metrics);
    return this.slots.running.get(slot);
  }

  #listServers(): SealedKey[] {
    return this.#sealed.filter(({ slot }) => this.#findOperatorPort(slot) !== undefined);
  }

  #findOperatorPort(slot: number): number | undefined {
    return this.#previous.get(slot)?.port ?? this.slots.running.get(slot)?.clientUri.port;
  }

  #hasEveryKey(): boolean {
    const keys = this.#listOutstanding();
    return keys.length > 0 && keys.every((key) => this.findSlot(key) !== undefined);
  }

  #listRemote(
    kind: "fogIngest" | "ingestPeer",
    matches: (server: Host["servers"][number]) => boolean,
  ): ServiceUri[] {
    const password = this.options.registry?.password ?? "";
    return this.hosts
      .filter(({ isRunning }) => isRunning)
      .flatMap(({ address, servers }) =>
        servers.filter(matches).map(({ slot }) => createPrivateUri(kind, address, slot, password)),
      );
  }

  #listOutstanding(): string[] {
    return this.records.filter(isOutstanding).map(({ ingressPublicKey }) => bytesToHex(ingressPublicKey));
  }

  #listOffered(): string[] {
    return this.hosts.flatMap(({ isRunning, offeredKey }) => (isRunning ? (offeredKey ?? []) : []));
  }

  #connect({ clientUri }: IngestServer, retrySeconds = 0): IngestClient {
    const signal = AbortSignal.any([this.options.signal, AbortSignal.timeout(CALL_TIMEOUT_MS)]);
    return new IngestClient(clientUri, { retrySeconds, signal });
  }

  /** Runs a step that the next round repeats if it fails. */
  async #attempt(problem: string, advice: string, step: () => Promise<unknown>): Promise<void> {
    try {
      await step();
    } catch (error) {
      this.options.signal.throwIfAborted();
      this.#report(`${problem}: ${reasonOf(error)}`, advice);
    }
  }

  #report(message: string, advice: string, code?: KeyProblem["code"]): void {
    if (!this.#found.some((known) => known.message === message)) this.#found.push({ message, advice, code });
  }
}
