/**
 * For each input line, pays 1 MOB from the second funded account to the third and prints the block index and the fee.
 * It works whether or not the network in the data directory is running.
 */
import { createInterface } from "node:readline";
import { createIdempotencyKey, openWallet } from "@mobilecoin-ts/sdk";
import { UNITS_PER_MOB } from "@mobilecoin-ts/transaction";
import { connectDevnet } from "../client/connect-devnet.ts";
import { devnetAccount } from "../ledger/devnet-accounts.ts";

const [dataDir = ""] = process.argv.slice(2);
await using connection = await connectDevnet(dataDir);
await using wallet = await openWallet({ account: devnetAccount(1), network: connection.ledger });
await wallet.sync();
for await (const _ of createInterface(process.stdin)) {
  const payment = await wallet.pay(
    { to: devnetAccount(2).defaultSubaddress, amount: UNITS_PER_MOB },
    { idempotencyKey: createIdempotencyKey() },
  );
  process.stdout.write(`${await payment.confirmed()} ${payment.fee}\n`);
}
