import { hexToBytes } from "@mobilecoin-ts/crypto";
import { z } from "zod";
import { readLedger } from "../../../testkit/bookkeeper/read-ledger.ts";
import { type ApiClient, ApiError, attempt, paymentOutcome, u64 } from "../world/api-client.ts";
import { SHOP, SWEEP_ADDRESS, UNIT } from "../world/parties.ts";
import type { Sweep } from "../world/records.ts";
import { NotYet, type World } from "../world/world.ts";
import { deposit, outputTo } from "./depositors.ts";
import { createApiKey } from "./operator.ts";

/** The number of deposits before a sweep. With the reserve, they need two merges. */
const SALES = 32;
const RESERVE = 50n * UNIT;
const TILL = { party: SHOP, subaddress: 0 };

const sweepLog = z
  .object({ transaction_log: z.object({ outcome: paymentOutcome, value_map: z.object({ 0: u64 }) }) })
  .transform((result) => result.transaction_log);

/** An actor that sweeps the shop's account to cold storage. */
export class Sweeper {
  readonly #world: World;
  #api: ApiClient;
  #isBusy = false;

  constructor(world: World) {
    this.#world = world;
    this.#api = world.api;
  }

  /** Switches to an API key whose sweeps need the operator's approval. */
  async createKey(): Promise<void> {
    const rules = { scopes: ["submit"], approval_above: { 0: "0" }, allowed_addresses: [SWEEP_ADDRESS] };
    this.#api = (await createApiKey(this.#world, "sweeper", rules)).api;
  }

  /**
   * Makes one sweep, unless the previous one is still running.
   *
   * @param onMerging Called when the first merge has landed and another deposit is on its way, or if there is no merge.
   */
  async sweep(onMerging: () => void): Promise<void> {
    if (this.#isBusy) return onMerging();
    this.#isBusy = true;
    const world = this.#world;
    const { clock, network, records, service } = world;
    const keyImages = this.#depositSales();
    await clock.sleep(2_500);
    const sweep: Sweep = {
      key: `sweep ${records.sweeps.length + 1}`,
      reserve: RESERVE,
      firstBlock: Number(network.ledger.blockCount),
    };
    records.sweeps.push(sweep);
    const { restores, crashedAt } = service;
    const depositLate = async () => {
      while (
        sweep.result === undefined &&
        keyImages.every((one) => network.ledger.blockOfKeyImage(one) === undefined)
      )
        await clock.sleep(100);
      deposit(world, TILL, { value: 700n * UNIT, tokenId: 0n });
      onMerging();
    };
    const pay = async () => {
      const amount = await this.#repeatUntilPaid(sweep);
      sweep.result = { amount, isAmountFixed: service.restores === restores };
    };
    await Promise.all([pay(), depositLate()]);
    world.count("sweeps");
    if (service.crashedAt !== crashedAt) world.count("interruptedSweeps");
    this.#isBusy = false;
  }

  /** Repeats the latest sweep, which must not pay again even if a restore has lost its amount. */
  async replay(): Promise<void> {
    const sweep = this.#world.records.sweeps.at(-1);
    if (sweep !== undefined) await this.#repeatUntilPaid(sweep);
  }

  /** Deposits the outputs that a sweep will merge, and returns their key images. */
  #depositSales(): Uint8Array[] {
    const { network } = this.#world;
    const address = this.#world.address(SHOP, TILL.subaddress);
    const outputs = Array.from({ length: SALES }, (_, i) =>
      outputTo(address, { value: 30n * UNIT + BigInt(i), tokenId: 0n }, "sender", network.hintFor(address)),
    );
    network.receive(outputs);
    return readLedger([[{ outputs, keyImages: [] }]], [{ key: SHOP.key, subaddresses: 1 }]).flatMap((entry) =>
      entry.outputs.map(({ keyImage }) => hexToBytes(keyImage)),
    );
  }

  /** Returns the amount that the key has paid, or undefined if only a lost store knew it. */
  async #repeatUntilPaid({ key, reserve }: Sweep) {
    const world = this.#world;
    const params = {
      account_id: world.accountIds.get(SHOP),
      recipient_public_address: SWEEP_ADDRESS,
      idempotency_key: key,
      reserve_value: reserve,
    };
    const { amount } = await world.until(key, async () => {
      const log = await attempt(this.#api.rpc("v2", "build_and_submit_sweep", params, sweepLog));
      if (log instanceof ApiError) {
        if (log.code === "IdempotencyKeyReused") return { amount: undefined };
        throw log;
      }
      if (log.outcome !== "paid") return new NotYet(`the outcome is ${log.outcome}`);
      return { amount: log.value_map[0] };
    });
    return amount;
  }
}
