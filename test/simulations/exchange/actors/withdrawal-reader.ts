import { z } from "zod";
import { amount, u64 } from "../world/api-client.ts";
import { b58, HOT, OUTSIDE } from "../world/parties.ts";
import type { World } from "../world/world.ts";

const page = z.object({
  cursor: z.string().nullable(),
  withdrawals: z.array(
    z.object({
      id: z.string(),
      idempotency_key: z.string(),
      failure_reason: z.string().nullable(),
      block_index: u64.transform(Number).nullable(),
      payees: z.array(z.object({ public_key: z.string(), amount })),
    }),
  ),
});

const logs = z.object({
  transaction_log_map: z.record(
    z.string(),
    z.object({
      idempotency_key: z.string(),
      output_txos: z.array(z.object({ recipient_public_address_b58: z.string() })),
    }),
  ),
});

/**
 * Records the events of `GET /withdrawals` with one stored cursor. Without a restore, an id may be repeated only once,
 * to report that a failed attempt has been cancelled.
 */
export class WithdrawalReader {
  readonly #world: World;
  #cursor: string | null = null;

  constructor(world: World) {
    this.#world = world;
  }

  /** Reads pages until there are no more. */
  async read(): Promise<true> {
    const world = this.#world;
    const { api, network, records, service } = world;
    for (;;) {
      const query = new URLSearchParams({
        limit: "20",
        redeliver: "true",
        ...(this.#cursor && { after: this.#cursor }),
      });
      const blockCount = Number(network.ledger.blockCount);
      const { withdrawals, cursor } = await api.http(`/withdrawals?${query}`, undefined, page);
      this.#cursor = cursor;
      if (withdrawals.length === 0) return true;
      for (const {
        id,
        idempotency_key: key,
        block_index: block,
        failure_reason: reason,
        payees,
      } of withdrawals) {
        const earlier = records.withdrawalEvents.get(id);
        if (earlier === undefined) world.count("withdrawalEvents");
        else if (service.restores === 0 && (reason !== "cancelled" || earlier.reason === reason))
          world.report(
            "wrongEvent",
            `the event of ${key} was delivered twice (${earlier.reason}, then ${reason})`,
          );
        records.withdrawalEvents.set(id, {
          key,
          reason,
          block: block ?? undefined,
          blockCount,
          payees: payees.map((payee) => ({ publicKey: payee.public_key, amount: payee.amount })),
        });
      }
    }
  }

  /** Reports each withdrawal to a customer that has a final log, but no event with that outcome. */
  async checkComplete(): Promise<void> {
    const world = this.#world;
    const customers = new Set(
      world.records.orders.flatMap(({ to }) =>
        to?.party === OUTSIDE ? b58(world.address(OUTSIDE, to.subaddress)) : [],
      ),
    );
    for (const status of ["succeeded", "failed"]) {
      const params = { account_id: world.accountIds.get(HOT), status };
      const listed = await world.until("the logs", () =>
        world.api.rpc("v2", "get_transaction_logs", params, logs),
      );
      await world.until("the end of the withdrawal events", () => this.read());
      const events = [...world.records.withdrawalEvents.values()].filter(
        ({ block }) => (block === undefined) === (status === "failed"),
      );
      const reported = new Set(events.map(({ key }) => key));
      for (const { idempotency_key: key, output_txos: outputs } of Object.values(
        listed.transaction_log_map,
      )) {
        if (
          !reported.has(key) &&
          outputs.some((output) => customers.has(output.recipient_public_address_b58))
        )
          world.report("wrongEvent", `${key} has ${status} without an event`);
      }
    }
  }
}
