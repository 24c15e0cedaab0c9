import type { PublicAddress } from "@mobilecoin-ts/account";
import { retry } from "@mobilecoin-ts/runtime";
import {
  createIdempotencyKey,
  type LedgerAccess,
  memoryStore,
  type OpenWallet,
  openWallet,
  SdkError,
} from "@mobilecoin-ts/sdk";
import type { SeenBlocks } from "../fog/seen-blocks.ts";
import { DEVNET_ACCOUNT_COUNT, devnetAccount } from "../ledger/devnet-accounts.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import { mintTokens } from "./mint-tokens.ts";

/** The ledger polling interval, in milliseconds. It is short because a local network produces blocks immediately. */
const POLL_INTERVAL_MS = 20;

/** The delays before a payment is repeated because the faucet's ledger lacks a block, in milliseconds. */
const LAG_DELAYS_MS = [50, 200, 500, 1000, 2000, 4000];

type FaucetPlan = Pick<NetworkPlan, "dataDir" | "nodes">;

export interface FaucetPayment {
  readonly to: PublicAddress;
  /** The amount in the token's smallest unit. */
  readonly amount: bigint;
  readonly tokenId: bigint;
}

/**
 * Pays out test funds on a local network. MOB comes from the last funded account, and other tokens are minted on
 * demand.
 */
export class Faucet implements AsyncDisposable {
  readonly #plan: FaucetPlan;
  readonly #seen: Pick<SeenBlocks, "until">;
  readonly #wallet: OpenWallet;
  /** The pending mint operations, by token. */
  readonly #mints = new Map<bigint, Promise<void>>();

  private constructor(plan: FaucetPlan, wallet: OpenWallet, seen: Pick<SeenBlocks, "until">) {
    this.#plan = plan;
    this.#seen = seen;
    this.#wallet = wallet;
  }

  /** Opens the faucet's wallet, and returns a faucet that the caller must dispose of. */
  static async open(
    plan: FaucetPlan,
    ledger: LedgerAccess,
    seen: Pick<SeenBlocks, "until">,
  ): Promise<Faucet> {
    const account = devnetAccount(DEVNET_ACCOUNT_COUNT - 1);
    // A devnet can have any fee, so that apps can test how they handle it.
    const wallet = await openWallet({
      account,
      network: ledger,
      store: memoryStore(),
      acceptsUnusualFees: true,
    });
    return new Faucet(plan, wallet, seen);
  }

  /**
   * Sends a payment and returns its block index once Fog wallets can see it. Concurrent calls are supported.
   *
   * @throws DevnetError `NoToken` if the token cannot be minted, or any error from `OpenWallet.pay`.
   */
  async pay({ to, amount, tokenId }: FaucetPayment): Promise<bigint> {
    const options = { idempotencyKey: createIdempotencyKey(), pollInterval: POLL_INTERVAL_MS };
    const pay = async (): Promise<bigint> => {
      // While another payment's block is arriving, the wallet cannot determine that it lacks a token.
      const payment = await retry(
        () => this.#wallet.pay({ to, amount, tokenId }, options),
        { delays: () => LAG_DELAYS_MS, maxAttempts: LAG_DELAYS_MS.length + 1 },
        { isRetryable: (error) => error instanceof SdkError && error.data.blocksBehind !== undefined },
      );
      const blockIndex = await payment.confirmed({ pollInterval: POLL_INTERVAL_MS });
      await this.#seen.until(blockIndex);
      return blockIndex;
    };
    try {
      return await pay();
    } catch (error) {
      const isMissing = error instanceof SdkError && error.code === "InsufficientFunds" && tokenId !== 0n;
      if (!isMissing) throw error;
    }
    await this.#mint(tokenId);
    return pay();
  }

  /** Creates a block by paying the faucet's own account, and returns its index. */
  makeBlock(): Promise<bigint> {
    return this.pay({ to: this.#wallet.address, amount: 1n, tokenId: 0n });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#wallet.close();
  }

  #mint(tokenId: bigint): Promise<void> {
    const known = this.#mints.get(tokenId);
    if (known !== undefined) return known;
    const { dataDir, nodes } = this.#plan;
    const to = this.#wallet.address;
    const minted = mintTokens(nodes[0]!, dataDir, tokenId, to).finally(() => this.#mints.delete(tokenId));
    this.#mints.set(tokenId, minted);
    return minted;
  }
}
