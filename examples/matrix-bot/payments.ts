// Lists the payments that the bot has not credited, or credits one of them. It is safe while the bot runs.
import { formatAmount } from "@mobilecoin-ts/client";
import { Books } from "./books.ts";

const books = new Books("books.sqlite");
const [action, id, user, ...extra] = process.argv.slice(2);

if (action === undefined) {
  for (const { id, amount, hint } of books.listUncredited())
    console.log(`${id} ${formatAmount(amount)} (${hint})`);
  console.log(`The members' balances total ${formatAmount({ value: books.readTotal(), tokenId: 0n })}.`);
} else if (action === "credit" && id !== undefined && user !== undefined && extra.length === 0) {
  const value = books.creditByHand(id, user);
  console.log(`Credited ${formatAmount({ value, tokenId: 0n })} to ${user}.`);
} else {
  console.error("usage: npm run payments [credit PAYMENT_ID USER_ID]");
  process.exitCode = 2;
}
