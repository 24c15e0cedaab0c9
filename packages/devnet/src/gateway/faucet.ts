import type { PublicAddress } from "@mobilecoin-ts/account";
import { SdkError, Wallet } from "@mobilecoin-ts/sdk";
import { DEVNET_ACCOUNT_COUNT, devnetAccount } from "../devnet-accounts.ts";
import type { SeenBlocks } from "../fog/seen-blocks.ts";
import type { NetworkAccess } from "../network-access.ts";
import type { NetworkPlan } from "../network-plan.ts";
import { mintTokens } from "./mint-tokens.ts";

/** Between looks at the ledger, milliseconds: blocks come at once here. */
const POLL_INTERVAL_MS = 20;

export interface FaucetPayment {
  readonly to: PublicAddress;
  /** In smallest units of the token. */
  readonly amount: bigint;
  readonly tokenId: bigint;
}

/** Gives away money of a local network: MOB of the last funded account, and tokens that it mints when they are wanted. */
export class Faucet {
  readonly #plan: NetworkPlan;
  readonly #seen: Pick<SeenBlocks, "until">;
  readonly #account = devnetAccount(DEVNET_ACCOUNT_COUNT - 1);
  readonly #wallet: Wallet;
  /** By token. */
  readonly #mints = new Map<bigint, Promise<void>>();

  constructor(plan: NetworkPlan, ledger: NetworkAccess, seen: Pick<SeenBlocks, "until">) {
    this.#plan = plan;
    this.#seen = seen;
    this.#wallet = new Wallet({ account: this.#account, ledger });
  }

  /**
   * Pays, as many at once as there are; gives the index of the block when wallets with Fog see it.
   *
   * @throws DevnetError `NoToken` for one that nobody can mint; as `Wallet.send`
   */
  async pay({ to, amount, tokenId }: FaucetPayment): Promise<bigint> {
    const pay = async (): Promise<bigint> => {
      const payment = await this.#wallet.send({ to, amount, tokenId }, { pollInterval: POLL_INTERVAL_MS });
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

  /** Pays itself. */
  makeBlock(): Promise<bigint> {
    return this.pay({ to: this.#account.defaultSubaddress, amount: 1n, tokenId: 0n });
  }

  #mint(tokenId: bigint): Promise<void> {
    const known = this.#mints.get(tokenId);
    if (known !== undefined) return known;
    const { dataDir, nodes } = this.#plan;
    const to = this.#account.defaultSubaddress;
    const minted = mintTokens(nodes[0]!, dataDir, tokenId, to).finally(() => this.#mints.delete(tokenId));
    this.#mints.set(tokenId, minted);
    return minted;
  }
}
