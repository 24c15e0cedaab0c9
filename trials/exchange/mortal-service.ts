import { AccountKey } from "@mobilecoin-ts/account";
import { type Clock, openWallet } from "@mobilecoin-ts/sdk";
import type { WalletEngine } from "../../packages/wallet/service/src/engine/engine.ts";
import { LedgerLookups } from "../../packages/wallet/service/src/engine/ledger/ledger-lookups.ts";
import { sharedLedger } from "../../packages/wallet/service/src/engine/ledger/shared-ledger.ts";
import { OpenedEngine } from "../../packages/wallet/service/src/engine/opened-engine.ts";
import { StrictRecords } from "../../packages/wallet/service/src/engine/store/strict-records.ts";
import type { FuzzRandom } from "../fuzz/random.ts";
import { bareSigner } from "../wallet/bare-signer.ts";
import { MortalProcess } from "../wallet/mortal-process.ts";
import { Disk } from "./mortal-store.ts";
import type { UnreliableNetwork } from "./unreliable-network.ts";

/** Its store is encrypted as always; whether passphrases open it is tried elsewhere. */
const SECRET = new Uint8Array(32).fill(5);
const LONGEST_RESTART_MS = 3_000;
/** A payment takes some dozens. */
const MOST_STEPS = 200;

/** What callers hear of a service that is not there. */
export class ServiceGone extends Error {
  constructor() {
    super("the wallet service does not answer");
  }
}

interface Life {
  readonly program: MortalProcess;
  readonly engine: Promise<WalletEngine>;
  /** Rejects when it ends. */
  readonly end: Promise<never>;
}

export interface MortalServiceOptions {
  readonly network: UnreliableNetwork;
  readonly clock: Clock;
  readonly random: FuzzRandom;
}

/** A wallet service that is killed at any step it takes, and started again on the same disk. */
export class MortalService {
  /** How often it has been killed. */
  kills = 0;
  readonly #options: MortalServiceOptions;
  readonly #disk = new Disk();
  #life: Life | undefined;

  constructor(options: MortalServiceOptions) {
    this.#options = options;
  }

  /** Runs it until the signal; whenever it is killed, it starts again after a while. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, random } = this.#options;
    const stopped = new Promise<void>((resolve) => signal.addEventListener("abort", () => resolve()));
    while (!signal.aborted) {
      const end = Promise.withResolvers<never>();
      const program = new MortalProcess(random, 0, () => {
        this.kills++;
        end.reject(new ServiceGone());
      });
      const life = { program, engine: this.#open(program), end: end.promise };
      this.#life = life;
      await Promise.race([life.end.catch(() => undefined), life.engine.then(() => stopped)]);
      if (signal.aborted) break;
      this.#life = undefined;
      await clock.sleep(random.below(LONGEST_RESTART_MS));
    }
    await (await this.#life?.engine)?.close();
  }

  /** Has it die at a step that it takes soon, between two writes as well as in a call to a node. */
  async kill(): Promise<void> {
    const { random } = this.#options;
    this.#life?.program.dieIn(random.below(MOST_STEPS));
    await this.#life?.end.catch(() => undefined);
  }

  /** Asks the service something. @throws ServiceGone where it dies before it answers */
  async ask<T>(question: (engine: WalletEngine) => T | Promise<T>): Promise<T> {
    if (this.#life === undefined) throw new ServiceGone();
    const { engine, end } = this.#life;
    return Promise.race([end, engine.then(question)]);
  }

  #open(program: MortalProcess): Promise<WalletEngine> {
    const { network, clock } = this.#options;
    const store = this.#disk.usedBy(program);
    const ledger = sharedLedger(network.accessFrom(program));
    return OpenedEngine.open({
      records: new StrictRecords(store, SECRET),
      ledger: new LedgerLookups(ledger, undefined),
      ...{ network: ledger, clock, pollInterval: 400 },
      openWallet(options) {
        const { account } = options;
        if (!(account instanceof AccountKey)) throw new Error("the exchange has keys");
        return openWallet({
          ...options,
          ...{ network: ledger, store, clock, gapLimit: 0n, signer: bareSigner(account) },
        });
      },
      merging: new Map(),
      changePassphrase: async () => undefined,
    });
  }
}
