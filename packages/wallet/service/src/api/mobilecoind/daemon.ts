import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { WalletEngine } from "../../model/engine.ts";
import { failed } from "../shared/grpc-errors.ts";
import { SpendAttempts } from "../shared/proposals/spend-attempts.ts";
import { EngineLock } from "./engine-lock.ts";
import { Monitors } from "./monitors.ts";
import { PeerHeights } from "./peer-heights.ts";

export interface NetworkFacts {
  readonly chainId: string;
  /** The consensus nodes (`mc://…`) whose heights are reported. Defaults to none. */
  readonly peers?: readonly ServiceUri[];
}

/** The state that the handlers use once the engine is open. */
export interface OpenDaemon {
  readonly engine: WalletEngine;
  readonly monitors: Monitors;
  readonly attempts: SpendAttempts;
}

/** The state that all handlers share. */
export class Daemon {
  readonly chainId: string;
  readonly peerHeights: PeerHeights;
  /** @internal Queues the payments with a `tx_private_key`, because the inputs that they select are not reserved until submission. */
  readonly keyedPayments = new TaskQueue();
  readonly #engine: WalletEngine | EngineLock;
  #open: Promise<OpenDaemon> | undefined;

  constructor(engine: WalletEngine | EngineLock, { chainId, peers = [] }: NetworkFacts) {
    this.chainId = chainId;
    this.peerHeights = new PeerHeights(peers, chainId);
    this.#engine = engine;
  }

  /** The password lock that guards the engine, or undefined if the engine was passed in already open. */
  get lock(): EngineLock | undefined {
    return this.#engine instanceof EngineLock ? this.#engine : undefined;
  }

  /** Returns the open engine without reading its store. @throws ConnectError INTERNAL `PasswordNeeded` */
  requireEngine(): WalletEngine {
    const engine = this.#engine instanceof EngineLock ? this.#engine.engine : this.#engine;
    if (engine === undefined) throw failed("PasswordNeeded", "the database is locked: call UnlockDb first");
    return engine;
  }

  /**
   * Returns the open engine and its monitors. @throws ConnectError INTERNAL `PasswordNeeded`; any error from the store.
   */
  async opened(): Promise<OpenDaemon> {
    const engine = this.requireEngine();
    this.#open ??= open(engine);
    try {
      return await this.#open;
    } catch (error) {
      // Do not cache the failure, because a later read may succeed.
      this.#open = undefined;
      throw error;
    }
  }
}

async function open(engine: WalletEngine): Promise<OpenDaemon> {
  return { engine, monitors: await Monitors.load(engine), attempts: await SpendAttempts.load(engine) };
}
