import type { AccountKey } from "@mobilecoin-ts/account";
import type { FogServices } from "@mobilecoin-ts/fog/client";
import { PHONE_SDKS, PhoneContractError, StrictPhone } from "@mobilecoin-ts/fog/testing";
import { memoryStore, type OpenWallet, openWallet, type Store } from "@mobilecoin-ts/sdk";
import { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import type { Claim } from "./check-claim.ts";
import { BLOCK_VERSION, type PayingChain } from "./paying-chain.ts";

const rejectPayment = () => Promise.reject(new Error("these wallets only receive payments"));

/** The connection that each kind of client uses. */
export type ClientConnections = Readonly<Record<Claim["client"], FogServices>> & AsyncDisposable;

/** Our wallet and both phone models for one account. */
export class Clients {
  /** The reasons of the failed syncs, until a caller removes them. */
  readonly errors: string[] = [];
  readonly #account: AccountKey;
  readonly #store: Store;
  readonly #open: () => Promise<OpenWallet>;
  #wallet: OpenWallet | undefined;
  readonly #phones: readonly StrictPhone[];
  readonly #fog: ClientConnections;
  readonly #startedAt: bigint;

  /** @param before Earlier clients, whose wallet state is resumed. The phones always start without state. */
  constructor(account: AccountKey, fog: ClientConnections, chain: PayingChain, before?: Clients) {
    const lastBlockInfo = async () => ({
      blockIndex: chain.blockCount - 1n,
      blockVersion: BLOCK_VERSION,
      minimumFees: new Map([[0n, 400_000_000n]]),
    });
    const ledger = new FogNetwork({
      isDevnet: true,
      ...fog.wallet,
      consensus: { propose: rejectPayment, lastBlockInfo },
      reports: { resolverFor: rejectPayment },
    });
    this.#account = account;
    this.#store = before === undefined ? memoryStore() : before.#store;
    this.#open = () => openWallet({ account, network: ledger, store: this.#store });
    this.#phones = PHONE_SDKS.map((sdk) => new StrictPhone(account, sdk));
    this.#fog = fog;
    this.#startedAt = chain.blockCount;
  }

  /** Returns clients for other servers. The wallet keeps its state, and the phone apps restart. */
  reconnect(fog: ClientConnections, chain: PayingChain): Clients {
    return new Clients(this.#account, fog, chain, this);
  }

  /** Syncs every client. A phone whose sync fails temporarily claims zero blocks. @throws PhoneContractError */
  async sync(): Promise<Claim[]> {
    const common = { account: this.#account, startedAt: this.#startedAt };
    this.#wallet ??= await this.#open();
    const wallet = this.#wallet;
    // A sync may fail while servers are down, but the reported balance must still be correct.
    await wallet.sync().catch((error: unknown) => {
      this.errors.push(`wallet: ${error}`);
    });
    const claims: Claim[] = [
      {
        ...common,
        client: "wallet",
        blockCount: wallet.blockCount,
        balance: wallet.snapshot.balance().total,
        found: wallet.snapshot.outputs.map(({ amount }) => amount.value),
      },
    ];
    for (const phone of this.#phones) {
      const synced = await phone.sync(this.#fog[phone.sdk]).catch((error: unknown) => {
        if (error instanceof PhoneContractError) throw error;
        this.errors.push(`${phone.sdk}: ${error}`);
        return { blockCount: 0n, balance: 0n };
      });
      claims.push({ ...common, ...synced, client: phone.sdk, found: phone.received });
    }
    return claims;
  }

  /** Closes the wallet, which saves its state for `reconnect`. */
  async close(): Promise<void> {
    await this.#wallet?.close();
  }
}
