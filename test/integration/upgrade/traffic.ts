/** An exchange's client that keeps paying a Fog user, and that user's phones. Both keep their state across the upgrade. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { readAttestationRoot } from "@mobilecoin-ts/attestation/files";
import { PHONE_SDKS, StrictPhone } from "@mobilecoin-ts/fog/testing";
import { parseNetwork } from "@mobilecoin-ts/sdk";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { expect } from "vitest";
import { z } from "zod";
import { openFog } from "../../../packages/devnet/src/fog/fog-access.ts";
import type { Deployment } from "./deployment.ts";

export const WALLET_PORTS = [4670, 4671] as const;
const POLL = { interval: 500 };

const Imported = z.object({ account: z.object({ id: z.string() }) });
const Submitted = z.object({ transaction_log: z.object({ status: z.string() }) });
const Success = z.object({ result: z.looseObject({}) });

export class Traffic implements AsyncDisposable {
  readonly treasury: AccountKey;
  readonly user: AccountKey;
  /** The value of each payment that the service has reported as succeeded. Payment n has the value n. */
  readonly paid: bigint[] = [];
  readonly phones: readonly StrictPhone[];
  readonly #deployment: Deployment;
  readonly #mnemonic: string;
  #accountId = "";
  #state: "running" | "finishing" | "stopped" = "running";
  #running: Promise<void> | undefined;
  #lastResult = "";

  constructor(deployment: Deployment) {
    this.#deployment = deployment;
    const treasury = JSON.parse(this.#read("accounts/accounts/treasury.json"));
    this.#mnemonic = z.object({ mnemonic: z.string() }).parse(treasury).mnemonic;
    this.treasury = AccountKey.fromMnemonic(this.#mnemonic, 0);
    const { fog } = parseNetwork(this.#read("wallets.json"));
    if (fog === undefined) throw new Error("the network description has no Fog");
    this.user = AccountKey.random().withFog(fog);
    this.phones = PHONE_SDKS.map((sdk) => new StrictPhone(this.user, sdk));
  }

  async start(): Promise<void> {
    this.#accountId = Imported.parse(
      await this.#call("import_account", { mnemonic: this.#mnemonic }),
    ).account.id;
    this.#running = this.#keepPaying();
  }

  async #keepPaying(): Promise<void> {
    while (this.#state !== "stopped") {
      const value = BigInt(this.paid.length + 1);
      this.#lastResult = await this.pay(value).catch(String);
      if (this.#lastResult === "succeeded") {
        this.paid.push(value);
        if (this.#state === "finishing") this.#state = "stopped";
      } else await sleep(1_500);
    }
  }

  /** Sends or retries the payment with this value, and returns its status. Both forms of idempotency key are used. */
  async pay(value: bigint): Promise<string> {
    const result = await this.#call("build_and_submit_transaction", {
      account_id: this.#accountId,
      recipient_public_address: encodePrintable({
        kind: "publicAddress",
        address: this.user.defaultSubaddress,
      }),
      amount: { value: String(value), token_id: "0" },
      idempotency_key: value % 2n === 0n ? `order ${value}` : `random_${String(value).padStart(32, "a")}`,
    });
    return Submitted.parse(result).transaction_log.status;
  }

  /** Waits until a payment that starts after this call has succeeded, and has reached both phones. */
  async expectProgress(): Promise<void> {
    const count = this.paid.length + 2;
    await expect.poll(() => this.paid.length >= count || this.#lastResult, POLL).toBe(true);
    await this.#expectDelivery();
  }

  /** Completes the current payment, sends no more, and waits for the phones. */
  async finish(): Promise<void> {
    this.#state = "finishing";
    await expect.poll(() => this.#state === "stopped" || this.#lastResult, POLL).toBe(true);
    await this.#expectDelivery();
  }

  async #expectDelivery(): Promise<void> {
    const paid = [...this.paid];
    for (const phone of this.phones) {
      await expect
        .poll(() => this.sync(phone).then(() => phone.received.slice(0, paid.length)), POLL)
        .toEqual(paid);
    }
  }

  /** Syncs a phone, which trusts the enclaves in the currently published description. */
  async sync(phone: StrictPhone): ReturnType<StrictPhone["sync"]> {
    const { trust, chainId, fogView, fogLedger } = parseNetwork(this.#read("wallets.json"));
    const root = await readAttestationRoot(
      join(this.#deployment.directory, "attestation/development-root.pem"),
    );
    const uris = {
      view: new ServiceUri("fogView", fogView[0]!),
      ledger: new ServiceUri("fogLedger", fogLedger[0]!),
    };
    await using fog = openFog(uris, { view: trust.fogView, ledger: trust.fogLedger, root }, chainId);
    return await phone.sync(fog);
  }

  /** Calls each wallet service until one returns a result. Throws all failures if none does. */
  async #call(method: string, params: object): Promise<unknown> {
    const failures: string[] = [];
    for (const port of WALLET_PORTS) {
      const body: unknown = await fetch(this.#deployment.mapPorts(`http://127.0.0.1:${port}/wallet/v2`), {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
        signal: AbortSignal.timeout(60_000),
      })
        .then((response) => response.json())
        .catch(String);
      const { data } = Success.safeParse(body);
      if (data !== undefined) return data.result;
      failures.push(JSON.stringify(body));
    }
    throw new Error(failures.join("; "));
  }

  #read(file: string): string {
    return readFileSync(join(this.#deployment.directory, file), "utf8");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#state = "stopped";
    await this.#running;
  }
}
