import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import type { Token } from "../network/network.ts";
import { testnet } from "../network/testnet.ts";
import { ledgerOfStrangers, walletOf } from "../testing/people.ts";
import { openStatement } from "./statement.ts";
import { formatStatement } from "./statement-format.ts";

async function readCsv(tokenId: bigint, tokens: readonly Token[]): Promise<string[][]> {
  const network = Object.assign(ledgerOfStrangers(1), { tokens });
  await using wallet = await walletOf(AccountKey.random(), network);
  network.fund(wallet.address, [2_500_000n], tokenId);
  await wallet.sync();
  const statement = await openStatement(wallet, { network, readComments: async () => [] });
  const text = (await Array.fromAsync(formatStatement(statement, "csv"))).join("");
  return text
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(","));
}

test("names a listed token only in additional columns", async () => {
  const rows = await readCsv(8192n, testnet.tokens);
  expect(rows[2]?.slice(4, 9)).toEqual(["units of token 8192", "8192", "2500000", "", "2500000"]);
  expect(rows.map((row) => row.slice(14).join())).toEqual([
    "display_token,display_amount,display_fee,display_balance",
    "FauxUSD,,,0",
    "FauxUSD,2.5,,2.5",
    "FauxUSD,,,2.5",
  ]);
});

test("a token list does not affect a statement in eUSD", async () => {
  const [header, , row] = await readCsv(1n, [{ id: 1n, symbol: "Cent", decimals: 4 }]);
  expect(header).toHaveLength(14);
  expect(row?.slice(4, 7)).toEqual(["eUSD", "1", "2.5"]);
});
