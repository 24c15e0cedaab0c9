import { readFileSync } from "node:fs";
import { join } from "node:path";
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { readAttestationRoot } from "@mobilecoin-ts/attestation/files";
import { StrictPhone } from "@mobilecoin-ts/fog/testing";
import { memoryStore, type Network, openWallet, parseNetwork } from "@mobilecoin-ts/sdk";
import { connectLedger } from "@mobilecoin-ts/sdk/files";
import { z } from "zod";
import { connectPhone, PHONE_PROTOCOLS } from "../../../packages/devnet/src/testing/connect-phone.ts";
import type { Sandbox } from "./sandbox/sandbox.ts";

const MOB = 1_000_000_000_000n;
const FUNDS = 10n * MOB;

type WalletOptions = Parameters<typeof openWallet>[0];

/** Sends the payments of a scenario. Each is finished when its recipient has found it through Fog. */
export class Payments {
  readonly #sandbox: Sandbox;
  readonly #directory: string;
  readonly #fogAccount = generateMnemonic();

  /** @param directory The operator's directory, with the treasury and the network description from the manual. */
  constructor(sandbox: Sandbox, directory: string) {
    this.#sandbox = sandbox;
    this.#directory = directory;
  }

  /** Pays a Fog account from the treasury, which finds its funds in the origin block. */
  async fromTreasury(): Promise<void> {
    const treasury = JSON.parse(this.#read("accounts/accounts/treasury.json"));
    const { mnemonic } = z.object({ mnemonic: z.string() }).parse(treasury);
    await using network = connectLedger(join(this.#directory, "origin-ledger"), this.#network());
    await this.#pay({ network, account: mnemonic }, this.#fogAccount, FUNDS);
  }

  /** Pays a new account from the Fog account, which gets its rings and proofs from Fog ledger. */
  fromFogAccount(recipientNetwork?: Network): Promise<void> {
    return this.#pay(
      { network: this.#network(), account: this.#fogAccount },
      generateMnemonic(),
      MOB,
      recipientNetwork,
    );
  }

  /** Checks that phones find the treasury's payment through a single Fog URL, over both protocols. */
  async checkPhones(url: string): Promise<void> {
    const { trust, chainId } = this.#network();
    const root = await readAttestationRoot(join(this.#directory, "attestation/development-root.pem"));
    for (const protocol of PHONE_PROTOCOLS) {
      await using fog = connectPhone(
        url,
        protocol,
        { view: trust.fogView, ledger: trust.fogLedger, root },
        chainId,
      );
      const phone = new StrictPhone(AccountKey.fromMnemonic(this.#fogAccount, 0));
      await this.#sandbox.eventually(async () => {
        const { balance } = await phone.sync(fog);
        if (balance !== FUNDS) throw new Error(`expected ${FUNDS} picoMOB over ${protocol}, got ${balance}`);
      });
    }
  }

  async #pay(
    from: WalletOptions,
    to: string,
    amount: bigint,
    recipientNetwork = this.#network(),
  ): Promise<void> {
    await using sender = await openWallet({ ...from, store: memoryStore() });
    await using recipient = await openWallet({
      network: recipientNetwork,
      account: to,
      store: memoryStore(),
    });
    const idempotencyKey = crypto.randomUUID();
    await this.#sandbox.eventually(() => sender.pay({ to: recipient.address, amount }, { idempotencyKey }));
    this.#sandbox.progress("sent a payment");
    await this.#sandbox.eventually(async () => {
      // Syncing submits the payment again if a node lost it.
      await sender.sync();
      const { total } = (await recipient.sync()).balance();
      if (total !== amount) throw new Error(`expected the recipient to have ${amount} picoMOB, got ${total}`);
    });
  }

  #network() {
    return parseNetwork(this.#read("wallets.json"));
  }

  #read(file: string): string {
    return readFileSync(join(this.#directory, file), "utf8");
  }
}
