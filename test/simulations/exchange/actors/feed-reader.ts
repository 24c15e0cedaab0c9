import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ApiError, attempt, u64 } from "../world/api-client.ts";
import type { World } from "../world/world.ts";

/** How long the exchange keeps retrying a rejected cursor before it asks the service to redeliver deposits. */
const CURSOR_RETRY_MS = 30_000;
/**
 * The maximum number of gaps in a cursor from which the service must still be able to resume. A gap is a missing
 * deposit that precedes a deposit that the reader has already received.
 */
const MAX_RESUMABLE_GAPS = 2;
const MAX_PAGE = 1_000;

const page = z.object({
  deposits: z.array(
    z.object({
      cursor: z.string(),
      account_id: z.string(),
      subaddress_index: u64,
      amount: z.object({ value: u64, token_id: u64 }),
      block_index: u64.transform(Number),
      public_key: z.string(),
    }),
  ),
});

type Deposit = z.output<typeof page>["deposits"][number];

/**
 * Credits customers with the deposits from `GET /deposits`. As the documentation recommends, the reader stores the
 * cursor, and skips deposits only as part of a redelivery.
 */
export class FeedReader {
  readonly #world: World;
  readonly #random: FuzzRandom;
  #cursor = "";
  #rejectedSince: number | undefined;
  /** The credited deposits that the last redelivery lacked. The feed lists each one again once the service has found it. */
  #awaited = new Set<string>();

  constructor(world: World) {
    this.#world = world;
    this.#random = world.newRandom();
  }

  /** Reads pages until there are no more. Returns whether it reached the end of the feed. */
  async read(): Promise<boolean> {
    const { api, clock } = this.#world;
    for (;;) {
      const limit = this.#random.pick([3, 20, 200]);
      const result = await attempt(api.http(pathOf("/deposits", this.#cursor, limit), undefined, page));
      if (result instanceof ApiError) {
        if (result.code !== "UnknownCursor") return false;
        this.#rejectedSince ??= clock.now();
        if (clock.now() - this.#rejectedSince > CURSOR_RETRY_MS) await this.#redeliver();
        return false;
      }
      this.#rejectedSince = undefined;
      for (const deposit of result.deposits) this.#credit(deposit);
      if (result.deposits.length < limit) return true;
    }
  }

  /** Reports every credited deposit that the feed no longer lists. */
  async checkComplete(): Promise<void> {
    const listed = new Set((await this.#readAll("/deposits", "")).map(({ public_key }) => public_key));
    for (const publicKey of this.#world.records.deposits.keys()) {
      if (!listed.has(publicKey))
        this.#world.report("wrongFeed", `credited deposit ${publicKey} is no longer listed`);
    }
  }

  /** Records the outputs that the service cannot classify. */
  async readUncertain(): Promise<void> {
    for (const deposit of await this.#readAll("/deposits/uncertain", ""))
      this.#world.records.uncertain.add(deposit.public_key);
  }

  /**
   * Recovers from a rejected cursor by asking the service to redeliver deposits. The rejection is reported as a
   * violation, except in two cases: credited deposits are missing from the feed, or the cursor has too many gaps.
   */
  async #redeliver(): Promise<void> {
    const world = this.#world;
    const cursor = this.#cursor;
    const feed = await this.#readAll("/deposits", cursor, true);
    const isCredited = ({ public_key }: Deposit) => world.records.deposits.has(public_key);
    const credited = feed.filter(isCredited);
    const fresh = feed.filter((deposit) => !isCredited(deposit));
    const lastBlock = credited.reduce((last, { block_index }) => Math.max(last, block_index), 0);
    const gaps = fresh.filter(({ block_index }) => block_index <= lastBlock).length;
    // If none of the returned deposits was credited before, the service did resume from the cursor.
    if (credited.length > 0) {
      world.count("redeliveries");
      // A restored service is missing deposits until the operator has repaired it. `checkComplete` verifies that those
      // deposits reappear.
      const isComplete = credited.length === world.records.deposits.size;
      if (isComplete && gaps <= MAX_RESUMABLE_GAPS)
        world.report("wrongFeed", `cursor ${cursor} with ${gaps} gaps was not resumed`);
    }
    this.#awaited = new Set(world.records.deposits.keys());
    for (const { public_key } of credited) this.#awaited.delete(public_key);
    if (credited.length === 0) this.#awaited.clear();
    for (const deposit of fresh) this.#credit(deposit);
    this.#cursor = feed.at(-1)?.cursor ?? cursor;
    this.#rejectedSince = undefined;
  }

  async #readAll(route: string, after: string, redeliver = false): Promise<Deposit[]> {
    const all: Deposit[] = [];
    for (;;) {
      const options = redeliver && all.length === 0 ? "&redeliver=true" : "";
      const path = pathOf(route, all.at(-1)?.cursor ?? after, MAX_PAGE) + options;
      const { deposits } = await this.#world.api.http(path, undefined, page);
      all.push(...deposits);
      if (deposits.length < MAX_PAGE) return all;
    }
  }

  #credit(deposit: Deposit): void {
    const { records, accountIds } = this.#world;
    const { public_key: publicKey, account_id: accountId } = deposit;
    this.#cursor = deposit.cursor;
    if (this.#awaited.delete(publicKey)) {
      this.#world.count("lateRedeliveries");
      return;
    }
    if (records.deposits.has(publicKey))
      this.#world.report("wrongFeed", `deposit ${publicKey} was delivered twice`);
    const [party] = [...accountIds].find(([, id]) => id === accountId) ?? [];
    if (party === undefined) {
      this.#world.report("wrongFeed", `deposit ${publicKey} refers to an unknown account: ${accountId}`);
      return;
    }
    const subaddress = Number(deposit.subaddress_index);
    const amount = { value: deposit.amount.value, tokenId: deposit.amount.token_id };
    records.deposits.set(publicKey, { publicKey, party, subaddress, amount });
    records.balances.credit(subaddress, amount);
  }
}

function pathOf(route: string, after: string, limit: number): string {
  return `${route}?${new URLSearchParams({ limit: String(limit), ...(after && { after }) })}`;
}
