import { generateMnemonic } from "@mobilecoin-ts/account";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { createIdempotencyKey, memoryStore, type Network, openWallet } from "@mobilecoin-ts/sdk";
import { connectLedger } from "@mobilecoin-ts/sdk/files";
import { waitUntil } from "../../testkit/time/wait-until.ts";
import type { FogDeployment } from "./fog-deployment.ts";

const MOB = 1_000_000_000_000n;
const POLL_INTERVAL_MS = 200;

type Wallet = Awaited<ReturnType<typeof openWallet>>;

/** Decides with SDK wallets alone whether a deployment works for its users. It reads no metric and no health check. */
export class WalletOracle implements AsyncDisposable {
  readonly #network: Network;
  readonly #treasury: Wallet;
  readonly #resources: AsyncDisposableStack;

  private constructor(network: Network, treasury: Wallet, resources: AsyncDisposableStack) {
    this.#network = network;
    this.#treasury = treasury;
    this.#resources = resources;
  }

  static async open({ network, treasury }: FogDeployment): Promise<WalletOracle> {
    await using resources = new AsyncDisposableStack();
    const ledger = resources.use(connectLedger(treasury.ledger, network));
    const wallet = resources.use(
      await openWallet({ network: ledger, account: treasury.mnemonic, store: memoryStore() }),
    );
    return new WalletOracle(network, wallet, resources.move());
  }

  /** Adds a block with a payment that does not use Fog, and returns the new block count. */
  async addBlock(signal: AbortSignal): Promise<bigint> {
    return pay(this.#treasury, this.#treasury, MOB, signal);
  }

  /**
   * Pays a new Fog user, who must see the payment, spend part of it and see the change. Returns the step that failed
   * before `signal` aborted, or undefined if users are not affected.
   */
  async findFailure(signal: AbortSignal): Promise<string | undefined> {
    await using user = await openWallet({
      network: this.#network,
      account: generateMnemonic(),
      store: memoryStore(),
    });
    let step = "pay a Fog user";
    try {
      await pay(this.#treasury, user, 3n * MOB, signal);
      step = "see the payment";
      await waitForBalance(user, (total) => total === 3n * MOB, signal);
      step = "spend the payment";
      await pay(user, this.#treasury, MOB, signal);
      step = "see the change";
      await waitForBalance(user, (total) => total > MOB && total < 2n * MOB, signal);
      return undefined;
    } catch (error) {
      return `cannot ${step} (${reasonOf(error)})`;
    }
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#resources.disposeAsync();
  }
}

async function pay(from: Wallet, to: Wallet, amount: bigint, signal: AbortSignal): Promise<bigint> {
  const waiting = { signal, pollInterval: POLL_INTERVAL_MS };
  const payment = await from.pay(
    { to: to.address, amount },
    { ...waiting, idempotencyKey: createIdempotencyKey() },
  );
  return (await payment.confirmed(waiting)) + 1n;
}

async function waitForBalance(wallet: Wallet, isRight: (total: bigint) => boolean, signal: AbortSignal) {
  const isCurrent = async () => {
    const snapshot = await wallet.sync({ signal });
    return isRight(snapshot.balance().total) && !snapshot.freshness.isLagging;
  };
  await waitUntil("the correct balance", isCurrent, { signal, intervalMs: POLL_INTERVAL_MS });
}
