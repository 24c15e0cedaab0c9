import type { Clock, FogAccess, LedgerAccess, TransactionSigner } from "@mobilecoin-ts/sdk";
import { FogViewAccountKey } from "../../../../packages/wallet/sdk/src/signing/account-keys.ts";
import { markLocal } from "../../../../packages/wallet/sdk/src/signing/transaction-signer.ts";
import { EventHub } from "../../../../packages/wallet/sdk/src/wallet/wallet-events.ts";
import { keyImagesFor } from "../../../../packages/wallet/service/src/testing/bare-signer.ts";
import { MortalProcess } from "../mortal-process.ts";
import { connectArchives } from "../world/archives.ts";
import { connectHeldRequests } from "../world/held-requests.ts";
import { connectNodes, remoteCallFrom } from "../world/nodes.ts";
import { openSimulatedWallet } from "../world/open-wallet.ts";
import { ACCOUNT, FOG_ACCOUNT, SAVINGS_INDEX } from "../world/parties.ts";
import { PlainRecords, type StoreAccess } from "../world/plain-records.ts";
import type { World } from "../world/world.ts";
import { keepSynced } from "./keep-synced.ts";
import { type KeyCustody, Session } from "./session.ts";

interface DeviceOptions {
  readonly name: string;
  readonly custody: KeyCustody;
  readonly usesFog: boolean;
  /** Whether Fog supplies only rings, and the outputs come from verified blocks. */
  readonly verifiesBlocks?: boolean;
  readonly programCount: number;
}

/** A store and the programs that share it. */
export class Device {
  readonly custody: KeyCustody;
  readonly usesFog: boolean;
  readonly verifiesBlocks: boolean;
  readonly programs: readonly Program[];
  store: PlainRecords;

  constructor(world: World, { name, custody, usesFog, verifiesBlocks = false, programCount }: DeviceOptions) {
    this.verifiesBlocks = verifiesBlocks;
    this.usesFog = usesFog;
    this.custody = custody;
    this.store = new PlainRecords(name);
    this.programs = Array.from(
      { length: programCount },
      (_, i) => new Program(world, this, `${name}${i + 1}`),
    );
  }

  /** Crashes all programs and replaces the store with an empty one. */
  loseStore(): void {
    this.store = new PlainRecords(`${this.store.name}'`);
    for (const program of this.programs) program.crash();
  }
}

interface Incarnation {
  readonly process: MortalProcess;
  readonly session: Promise<Session>;
  readonly death: Promise<undefined>;
}

/** An application that uses one of the account's wallets. It starts on first use, and restarts after each crash. */
export class Program {
  readonly name: string;
  readonly device: Device;
  readonly #world: World;
  #current: Incarnation | undefined;

  constructor(world: World, device: Device, name: string) {
    this.#world = world;
    this.device = device;
    this.name = name;
  }

  get hasStarted(): boolean {
    return this.#current !== undefined;
  }

  /** Runs `work` in the program. Returns undefined if the program crashes first. */
  run<T>(work: (session: Session) => Promise<T>): Promise<T | undefined> {
    const world = this.#world;
    if (this.#current === undefined || this.#current.process.isDead) this.#current = this.#start();
    const { process, session, death } = this.#current;
    if (world.faults.isActive && world.plan.features.has("crashes") && world.random.once(2)) {
      process.dieIn(world.random.below(world.random.pick([40, 120, 300])));
    }
    return Promise.race([session.then(work), death]);
  }

  crash(): void {
    this.#current?.process.kill();
  }

  /** See `MortalProcess.dieIn`. */
  crashIn(steps: number): void {
    this.#current?.process.dieIn(steps);
  }

  cancelScheduledCrash(): void {
    this.crashIn(Number.POSITIVE_INFINITY);
  }

  #start(): Incarnation {
    const world = this.#world;
    const death = Promise.withResolvers<undefined>();
    const process = new MortalProcess(world.random, 0, () => {
      world.history.crashes++;
      world.log(this.name, "crashes");
      death.resolve(undefined);
    });
    return { process, death: death.promise, session: this.#open(process) };
  }

  async #open(process: MortalProcess): Promise<Session> {
    const world = this.#world;
    const { store, custody, usesFog, verifiesBlocks } = this.device;
    const earlierReports = world.history.balances.length;
    const fog = usesFog ? world.fog : undefined;
    // The mode is chosen at each start, because one store must open in both.
    const isPaged = world.plan.features.has("paged") && !world.random.once(4);
    const paging = isPaged ? { chunkSize: 1 + world.random.below(2) } : undefined;
    const mode = `${custody}, ${usesFog ? "Fog" : "no Fog"}${isPaged ? ", paged" : ""}`;
    world.log(this.name, `opens store ${store.name} (${mode})`);
    const clock: Clock = {
      now: () => world.clock.now(),
      sleep: (ms, signal) => process.step(() => world.clock.sleep(ms, signal)),
    };
    const call = remoteCallFrom(world, process);
    const nodes = connectNodes(world, call, (tx) => world.expose(store.name, tx.prefix, tx));
    const overFog = fog?.connect(nodes, call, clock);
    const access: LedgerAccess | FogAccess =
      overFog && verifiesBlocks ? connectArchives(world, overFog, call, clock) : (overFog ?? nodes);
    // A second program is often a job, which only queries.
    const follows =
      fog !== undefined &&
      !verifiesBlocks &&
      world.plan.features.has("following") &&
      (this === this.device.programs[0] || world.random.once(2));
    if (follows) Object.assign(access, { heldRequests: connectHeldRequests(world, fog, call) });
    const events = new EventHub();
    const wallet = await openSimulatedWallet(world, {
      ...keysFor(world, this.device),
      access,
      clock,
      events,
      records: store.open(storeAccessFrom(world, process)),
      subaddresses: world.plan.features.has("payOptions") ? [SAVINGS_INDEX] : [],
      softReservations: world.plan.features.has("softReservations"),
      spendsUnverified: world.plan.features.has("spendsUnverified") && custody !== "spendKey",
      paging,
    });
    // A store that another process also writes can have that process's outputs after a restart.
    const lineage = this.device.programs.length === 1 ? store : process;
    const parts = { world, wallet, access, clock, custody, lineage };
    const session = new Session({
      ...parts,
      name: this.name,
      store: store.name,
      process: { earlierReports },
    });
    if (follows) void keepSynced(session, events);
    return session;
  }
}

function keysFor(world: World, { custody, usesFog }: Device) {
  const account = usesFog ? FOG_ACCOUNT : ACCOUNT;
  if (custody === "spendKey") return { account, signer: markLocal(world.createSigner(ACCOUNT)) };
  const viewKeys = ACCOUNT.viewAccountKey();
  const signer: TransactionSigner = {
    ...world.createSigner(ACCOUNT),
    keyImages: async (outputs) => keyImagesFor(ACCOUNT, outputs),
  };
  return {
    account: usesFog ? new FogViewAccountKey(viewKeys, account.defaultSubaddress) : viewKeys,
    signer: custody === "remoteSigner" ? signer : undefined,
  };
}

/** Returns store access with random delays, so that the store operations of two processes interleave. */
export function storeAccessFrom(world: World, process: MortalProcess): StoreAccess {
  return async (operation) => {
    await process.step(async () => {
      if (world.faults.occurs("stall")) await world.sleepUpTo(6);
      else if (world.random.once(3)) await world.sleepUpTo(0.05);
    });
    return process.step(async () => operation());
  };
}
