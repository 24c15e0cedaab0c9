import type { FogInfo, PublicAddress } from "@mobilecoin-ts/account";
import { VirtualClock } from "@mobilecoin-ts/service/internal/virtual-clock";
import type { MemoryFogNetwork } from "../../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { FuzzRandom } from "../../fuzz/random.ts";
import type { Setup } from "../setup.ts";
import { ApiClient, ApiError, attempt } from "./api-client.ts";
import { MortalService, OPERATOR_KEY } from "./mortal-service.ts";
import { COLD, EXCHANGE_ACCOUNTS, type Party, RETAIL } from "./parties.ts";
import { type Order, Records } from "./records.ts";
import type { Storage } from "./storage.ts";
import { UnreliableNetwork } from "./unreliable-network.ts";

export type Property =
  /** The feed omits, repeats or invents a deposit. */
  | "wrongFeed"
  /** A withdrawal was paid twice, or its final status contradicts the ledger. */
  | "wrongPayout"
  /** A withdrawal was not paid or refunded exactly once, or was refunded before the ledger had its cancellation. */
  | "wrongSettlement"
  | "wrongBalance"
  /** A withdrawal event is missing, is repeated without a restore, or contradicts the ledger. */
  | "wrongEvent"
  | "wrongStatement"
  /** A request for a customer's address returned another address, or one that an earlier customer had paid. */
  | "wrongAddress"
  /** A sweep paid twice, took its reserve or a later deposit, or has a log that contradicts the ledger. */
  | "wrongSweep"
  /** An invoice reuses a subaddress, lacks an event, or has a state that contradicts the ledger. */
  | "wrongInvoice"
  /** An API key did something that its scopes or payout rules forbid, or paid after it was revoked. */
  | "limitExceeded"
  /** A valid request was rejected permanently, or never completed. */
  | "unavailable";

export interface Violation {
  readonly property: Property;
  readonly message: string;
}

const RETRY_MS = 1_000;
const MAX_WAIT_MS = 150_000;
/**
 * The minimum number of attempts before a request counts as stuck. In a large run, a request can wait in a queue until
 * the next crash, so elapsed time alone does not show that it is stuck.
 */
const MIN_ATTEMPTS = 100;

/** Thrown to end a run that cannot continue. */
export class Stuck extends Error {}

/**
 * A result that means that a request must be retried later. If the request never succeeds, the result's description
 * appears in the failure report.
 */
export class NotYet {
  readonly reason: string;

  constructor(reason: string) {
    this.reason = reason;
  }
}

/** The state that the actors of one run share. */
export class World {
  readonly clock = new VirtualClock();
  readonly network: UnreliableNetwork;
  readonly service: MortalService;
  readonly api = new ApiClient(this, OPERATOR_KEY);
  /** Whether a drill is disturbing payments on purpose. */
  isDrilling = false;
  readonly records = new Records();
  readonly violations: Violation[] = [];
  readonly counts: Record<string, number> = {};
  readonly accountIds = new Map<Party, string>();
  readonly monitorIds = new Map<Party, Uint8Array>();
  /** The number of times that the operator has started to remove an account. */
  removals = 0;
  readonly #seed: number;
  readonly #addresses = new Map<string, PublicAddress>();
  #streams = 0;

  constructor(
    seed: number,
    directory: string,
    storage: Storage,
    kind: Setup["network"],
    fog: MemoryFogNetwork | undefined,
  ) {
    const { clock } = this;
    this.#seed = seed;
    this.network = new UnreliableNetwork(clock, this.newRandom(), kind, fog);
    this.service = new MortalService({
      network: this.network,
      clock,
      random: this.newRandom(),
      directory,
      storage,
    });
  }

  /**
   * Returns an independent random number generator, so that one actor's timing does not affect another actor's choices.
   */
  newRandom(): FuzzRandom {
    return new FuzzRandom(this.#seed, this.#streams++);
  }

  /** Whether payments must succeed on their first attempt. */
  get isCalm(): boolean {
    return !this.network.isFaulty && !this.isDrilling;
  }

  /** The number of restores and account removals. After each one, the service may have forgotten payments. */
  get dataLosses(): number {
    return this.service.restores + this.removals;
  }

  /** Returns an account's Fog settings, if it has any. The view-only account scans the blocks of Fog ledger instead. */
  findFogInfo(party: Party): FogInfo | undefined {
    const usesFog = party === RETAIL || (party !== COLD && EXCHANGE_ACCOUNTS.includes(party));
    return usesFog ? this.network.fog?.reports.fogAt("insecure-fog://fog.invalid") : undefined;
  }

  /** Returns the parameter `fog_info` with which an account is imported. */
  formatFogInfo(party: Party): object | undefined {
    const fog = this.findFogInfo(party);
    return (
      fog && { report_url: fog.reportUrl, authority_spki: Buffer.from(fog.authoritySpki).toString("base64") }
    );
  }

  /** Returns a party's address, with its Fog settings. */
  address(party: Party, subaddress: number): PublicAddress {
    const name = `${party.name}/${subaddress}`;
    let address = this.#addresses.get(name);
    if (address === undefined) {
      const fog = this.findFogInfo(party);
      address = (fog ? party.key.withFog(fog) : party.key).subaddress(BigInt(subaddress));
      this.#addresses.set(name, address);
    }
    return address;
  }

  monitorId(account: Party): Uint8Array {
    const id = this.monitorIds.get(account);
    if (id === undefined) throw new Error(`the ${account.name} account has no monitor`);
    return id;
  }

  /** Records the final status of one payment's orders, and refunds them if it is `failed`. */
  closeOrders(orders: readonly Order[], status: NonNullable<Order["status"]>): void {
    this.count(status === "succeeded" ? `${orders[0]?.method}Payments` : "refunds");
    for (const order of orders) {
      order.status = status;
      if (status === "succeeded") continue;
      order.refunds.push(this.network.ledger.entries.length);
      this.records.balances.credit(order.customer, order.amount);
    }
  }

  count(event: string): void {
    this.counts[event] = (this.counts[event] ?? 0) + 1;
  }

  report(property: Property, message: string): void {
    this.violations.push({ property, message });
  }

  /**
   * Repeats a request until it succeeds with a result other than undefined or `NotYet`, and returns that result.
   *
   * @throws Stuck if the request does not succeed in time
   */
  async until<T>(goal: string, request: () => Promise<T | NotYet | undefined>): Promise<T> {
    const startedAt = this.clock.now();
    // Frequent crashes can prevent a request from ever completing, so the time limit restarts after each crash.
    const deadline = () => Math.max(startedAt, this.service.crashedAt) + MAX_WAIT_MS;
    const responses = new Map<string, number>();
    for (let attempts = 0; attempts < MIN_ATTEMPTS || this.clock.now() < deadline(); attempts++) {
      const result = await attempt(request());
      let response = "not yet";
      if (result instanceof ApiError) {
        this.count("retries");
        response = result.message;
      } else if (result instanceof NotYet) response = result.reason;
      else if (result !== undefined) return result;
      responses.set(response, (responses.get(response) ?? 0) + 1);
      await this.clock.sleep(RETRY_MS);
    }
    const summary = [...responses].map(([response, count]) => `${count} × ${response}`).join("; ");
    throw new Stuck(`timed out waiting for ${goal}; responses: ${summary}`);
  }
}
