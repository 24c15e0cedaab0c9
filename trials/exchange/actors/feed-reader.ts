import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ApiError, attempt, u64 } from "../world/api-client.ts";
import type { World } from "../world/world.ts";

/** How long the exchange retries a cursor that the service rejects, before it opts in to redelivery. */
const CURSOR_PATIENCE_MS = 90_000;

const page = z.object({
  deposits: z.array(
    z.object({
      cursor: z.string(),
      account_id: z.string(),
      subaddress_index: u64,
      amount: z.object({ value: u64, token_id: u64 }),
      public_key: z.string(),
    }),
  ),
});

/** Credits customers from `GET /deposits`. Like the documentation recommends, it stores the cursor and does not deduplicate. */
export class FeedReader {
  readonly #world: World;
  readonly #random: FuzzRandom;
  #cursor = "";
  #rejectedSince: number | undefined;
  #isRedelivering = false;

  constructor(world: World) {
    this.#world = world;
    this.#random = world.newRandom();
  }

  /** Reads pages until there are no more. Returns whether it reached the end of the feed. */
  async read(): Promise<boolean> {
    const { api, clock } = this.#world;
    for (;;) {
      const redeliver = clock.now() - (this.#rejectedSince ?? clock.now()) > CURSOR_PATIENCE_MS;
      const limit = this.#random.pick([3, 20, 200]);
      const query = new URLSearchParams({
        limit: String(limit),
        ...(this.#cursor && { after: this.#cursor }),
      });
      if (redeliver) query.set("redeliver", "true");
      const result = await attempt(api.http(`/deposits?${query}`, undefined, page));
      if (result instanceof ApiError) {
        if (result.code === "UnknownCursor") this.#rejectedSince ??= clock.now();
        return false;
      }
      if (redeliver) this.#noteRedelivery();
      this.#rejectedSince = undefined;
      for (const deposit of result.deposits) this.#credit(deposit);
      if (result.deposits.length < limit) return true;
    }
  }

  /** Records the outputs that the service cannot classify. */
  async readUncertain(): Promise<void> {
    const { api, records } = this.#world;
    for (let after = ""; ; ) {
      const { deposits } = await api.http(`/deposits/uncertain?limit=1000${after}`, undefined, page);
      for (const deposit of deposits) records.uncertain.add(deposit.public_key);
      const last = deposits.at(-1);
      if (last === undefined) return;
      after = `&after=${encodeURIComponent(last.cursor)}`;
    }
  }

  #noteRedelivery(): void {
    this.#isRedelivering = true;
    this.#world.report("wrongFeed", `cursor ${this.#cursor} could not be resumed`);
  }

  #credit(deposit: z.output<typeof page>["deposits"][number]): void {
    const { records, accountIds } = this.#world;
    const { public_key: publicKey, account_id: accountId } = deposit;
    this.#cursor = deposit.cursor;
    if (records.deposits.has(publicKey)) {
      if (this.#isRedelivering) return;
      this.#world.report("wrongFeed", `deposit ${publicKey} was delivered twice`);
    }
    const [party] = [...accountIds].find(([, id]) => id === accountId) ?? [];
    if (party === undefined) {
      this.#world.report("wrongFeed", `deposit ${publicKey} names the unknown account ${accountId}`);
      return;
    }
    const subaddress = Number(deposit.subaddress_index);
    const amount = { value: deposit.amount.value, tokenId: deposit.amount.token_id };
    records.deposits.set(publicKey, { publicKey, party, subaddress, amount });
    records.balances.credit(subaddress, amount);
  }
}
