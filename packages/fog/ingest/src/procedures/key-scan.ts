import { Code, ConnectError } from "@connectrpc/connect";
import type { IngressKeyRecord } from "@mobilecoin-ts/recovery";
import { findKey, firstUnscannedBlock } from "@mobilecoin-ts/recovery/internal";
import { reasonOf } from "@mobilecoin-ts/runtime";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { readPeer } from "../server/peer-set.ts";
import { describeKey, readKeys } from "./keys.ts";
import { type Procedure, pollUntil } from "./procedure.ts";
import { ProcedureError } from "./procedure-error.ts";
import { callServer, findHolders, type Server, surveyServers } from "./servers.ts";

/** Activation contacts every peer, and each peer then makes calls of its own. */
const ACTIVATION_TIMEOUT_MS = 60_000;
const ACTIVATION_INTERVAL_MS = 1_000;
const PROGRESS_INTERVAL_MS = 2_000;

export interface KeyScanOptions {
  readonly key: Uint8Array;
  /** The servers that may hold the key. */
  readonly uris: readonly ServiceUri[];
  /** Whether `uris` lists every remaining server, so that other unreachable peers can be removed from the peer list. */
  readonly removesLostPeers?: boolean;
}

/** Keeps a server scanning with one key, and reports its progress as the database records it. */
export class KeyScan {
  readonly #procedure: Procedure;
  readonly #options: KeyScanOptions;
  /** The reason that no server is scanning, if there is one. */
  #obstacle: string | undefined;
  #activatedAt = Number.NEGATIVE_INFINITY;
  #printed = { line: "", at: Number.NEGATIVE_INFINITY };

  constructor(procedure: Procedure, options: KeyScanOptions) {
    this.#procedure = procedure;
    this.#options = options;
  }

  /** Returns the key's record, or undefined if it is not registered. @throws ProcedureError `WrongKey` if it is lost */
  async read(): Promise<IngressKeyRecord | undefined> {
    const { database, signal } = this.#procedure;
    const record = findKey(await readKeys(database.durable(signal)), this.#options.key);
    if (record?.lost !== true) return record;
    throw new ProcedureError(
      "WrongKey",
      `${describeKey(record.ingressPublicKey)} was reported lost`,
      "keep all state files, and follow docs/operators/fog-server-recovery.md#recover-from-a-lost-key",
    );
  }

  /** Returns whether a server that responds is active with the key. */
  async isActive(): Promise<boolean> {
    const { servers } = await surveyServers(this.#procedure, this.#options.uris);
    return findHolders(servers, this.#options.key).some(({ isActive }) => isActive);
  }

  /**
   * Activates a server that holds the key unless one is active, and returns whether one is active afterwards. This is
   * safe during a restart or failover, because an activation never replaces a healthy server.
   */
  async keepActive(): Promise<boolean> {
    const { key, uris } = this.#options;
    const { servers, failures } = await surveyServers(this.#procedure, uris);
    const holders = findHolders(servers, key);
    if (holders.some(({ isActive }) => isActive)) {
      this.#obstacle = undefined;
      return true;
    }
    if (performance.now() - this.#activatedAt < ACTIVATION_INTERVAL_MS) return false;
    const reasons = holders.length === 0 ? ["no responding server holds it", ...failures] : [];
    for (const holder of holders) {
      const failure = await this.#activate(holder, servers);
      if (failure === undefined) return true;
      reasons.push(failure);
    }
    this.#activatedAt = performance.now();
    const obstacle = `no server is scanning with ${describeKey(key)}: ${reasons.join("; ")}`;
    if (obstacle !== this.#obstacle) this.#procedure.print(`Waiting, because ${obstacle}`);
    this.#obstacle = obstacle;
    return false;
  }

  /** Returns the reason for a failure, or undefined if the server is now active. */
  async #activate(holder: Server, servers: readonly Server[]): Promise<string | undefined> {
    const procedure = this.#procedure;
    try {
      await callServer(procedure, holder.uri, (client) => client.activate(), ACTIVATION_TIMEOUT_MS);
    } catch (error) {
      procedure.signal.throwIfAborted();
      // Waiting would end with advice to report the key as lost.
      if (error instanceof ConnectError && error.code === Code.Unauthenticated) {
        throw new ProcedureError(
          "Unauthenticated",
          `${holder.uri} cannot be activated without its admin token`,
          "set MC_ADMIN_TOKEN to the servers' value, and repeat the command",
        );
      }
      if (this.#options.removesLostPeers === true) await this.#removeLostPeer(holder, servers, error);
      return `${holder.uri} cannot be activated (${reasonOf(error)})`;
    }
    this.#obstacle = undefined;
    procedure.print(`Activated ${holder.uri} with ${describeKey(holder.key)}.`, "servers");
    return undefined;
  }

  /** Removes the peer that an activation could not reach, if the peer list is longer than the remaining cluster. */
  async #removeLostPeer({ uri, peers }: Server, servers: readonly Server[], error: unknown): Promise<void> {
    if (!(error instanceof ConnectError) || error.code !== Code.Unavailable) return;
    const members = servers.filter((server) => server.peers.some((peer) => peers.includes(peer)));
    // The operator API identifies the unreachable peer only in its error message.
    const lost = peers.find((peer) => error.rawMessage.includes(String(readPeer(peer))));
    if (lost === undefined || peers.length <= members.length) return;
    const remaining = peers.filter((peer) => peer !== lost);
    await callServer(this.#procedure, uri, (client) => client.setPeers(remaining)).then(
      () => this.#procedure.print(`Removed the unreachable peer ${lost} from the peer list of ${uri}.`),
      // The next activation fails in the same way, and repeats this call.
      () => undefined,
    );
  }

  /** Prints a line unless it is unchanged or the previous one is recent. */
  printProgress(line: string): void {
    const at = performance.now();
    if (line === this.#printed.line || at - this.#printed.at < PROGRESS_INTERVAL_MS) return;
    this.#printed = { line, at };
    this.#procedure.print(line);
  }

  /**
   * Polls until `isDone` returns true. `blockCount` is the height that the server's ledger is expected to have.
   *
   * @throws ProcedureError `Stalled` if no block is scanned within the timeout; `WrongKey`
   */
  async waitUntil(
    blockCount: bigint,
    isDone: (record: IngressKeyRecord | undefined) => Promise<boolean>,
  ): Promise<void> {
    const name = describeKey(this.#options.key);
    let progress: { readonly next: bigint | undefined; readonly at: number } | undefined;
    await pollUntil(this.#procedure, async () => {
      const record = await this.read();
      if (await isDone(record)) return true;
      const next = record && firstUnscannedBlock(record);
      if (progress === undefined || next !== progress.next) {
        if (progress?.next !== undefined)
          this.printProgress(`Scanned ${next} of ${blockCount} blocks with ${name}.`);
        progress = { next, at: performance.now() };
      }
      if (performance.now() - progress.at < this.#procedure.timeoutMs) return false;
      if (this.#obstacle !== undefined) {
        throw new ProcedureError("Stalled", this.#obstacle, "resolve that problem, and repeat the command");
      }
      throw new ProcedureError(
        "Stalled",
        `the ledger of the server with ${name} is not current: expected ${blockCount} blocks, but the server has not processed block ${next ?? 0n}`,
        "check the server's log, wait until its ledger and watcher have caught up, and repeat the command",
      );
    });
  }
}
