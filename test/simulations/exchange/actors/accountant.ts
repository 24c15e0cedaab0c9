import { z } from "zod";
import { amount, u64 } from "../world/api-client.ts";
import { EXCHANGE_ACCOUNTS } from "../world/parties.ts";
import type { World } from "../world/world.ts";

const statement = z.object({
  opening_balances: z.array(amount),
  closing_balances: z.array(amount),
  movements: z.array(
    z.object({ block_index: u64, token_id: u64, amount: u64, fee: u64.nullable() }).transform((row) => ({
      block: Number(row.block_index),
      tokenId: row.token_id,
      value: row.amount,
      fee: row.fee,
    })),
  ),
});

/** Records consecutive statements of random lengths, which cover the whole ledger for every account. */
export async function collectStatements(world: World): Promise<void> {
  const random = world.newRandom();
  const blockCount = Number(world.network.ledger.blockCount);
  for (const party of EXCHANGE_ACCOUNTS) {
    for (let first = 0; first < blockCount;) {
      const last = Math.min(first + random.below(Math.ceil(blockCount / 3)), blockCount - 1);
      const path = `/statement?account_id=${world.accountIds.get(party)}&from=${first}&to=${last}`;
      const {
        opening_balances: opening,
        closing_balances: closing,
        movements,
      } = await world.until(`a statement of the ${party.name} account`, () =>
        world.api.http(path, undefined, statement),
      );
      world.records.statements.push({ party, first, last, opening, closing, movements });
      world.count("statements");
      first = last + 1;
    }
  }
}
