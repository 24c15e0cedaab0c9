import type { Amount } from "@mobilecoin-ts/transaction";
import type { Coin, Transaction } from "../../../testkit/bookkeeper/read-ledger.ts";
import { TOKENS } from "../world/parties.ts";
import type { Records } from "../world/records.ts";

/** Compares each statement's balances, and its movements and fees in each block, with the ledger. Yields each discrepancy. */
export function* checkStatements(
  transactions: readonly Transaction[],
  { statements }: Records,
): Generator<string> {
  const blocks = Map.groupBy(transactions, ({ blockIndex }) => blockIndex);
  for (const { party, first, last, opening, closing, movements } of statements) {
    const rowsByBlock = Map.groupBy(movements, ({ block }) => block);
    const own = (coins: readonly Coin[]) =>
      coins.filter(({ owner }) => owner === party.key).map(({ amount }) => amount);
    for (const token of TOKENS) {
      const sum = (amounts: readonly Amount[]) =>
        amounts.reduce((total, { tokenId, value }) => (tokenId === token ? total + value : total), 0n);
      const net = (some: readonly Transaction[]) =>
        some.reduce((total, { inputs, outputs }) => total + sum(own(outputs)) - sum(own(inputs)), 0n);
      const compare = (name: string, stated: bigint, actual: bigint) =>
        stated === actual
          ? []
          : [
              `the ${party.name} statement for blocks ${first} to ${last} has ${stated} of token ${token} as ${name}, but the ledger shows ${actual}`,
            ];
      yield* compare(
        "its opening balance",
        sum(opening),
        net(transactions.filter(({ blockIndex }) => blockIndex < first)),
      );
      yield* compare(
        "its closing balance",
        sum(closing),
        net(transactions.filter(({ blockIndex }) => blockIndex <= last)),
      );
      for (const block of new Set([...blocks.keys(), ...rowsByBlock.keys()])) {
        const rows = rowsByBlock.get(block) ?? [];
        const actual = block < first || block > last ? [] : (blocks.get(block) ?? []);
        const fees = sum(rows.map(({ tokenId, fee }) => ({ tokenId, value: fee ?? 0n })));
        yield* compare(`the change in block ${block}`, sum(rows) - fees, net(actual));
        // Without a memo or a log, the fee is part of the amount.
        if (rows.some(({ value, fee }) => value < 0n && fee === null)) continue;
        yield* compare(
          `the fees of block ${block}`,
          fees,
          sum(actual.flatMap(({ inputs, fee }) => (fee && own(inputs).length > 0 ? fee : []))),
        );
      }
    }
  }
}
