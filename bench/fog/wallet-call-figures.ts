/**
 * Counts the round trips of the calls that a user waits for, in a wallet that has just been opened.
 *
 * The wallet runs no `events()` loop. In `poll.confirm.block`, a block arrives during the review.
 */
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import type { Figure } from "./figure.ts";
import { MemoryLink } from "./memory-link.ts";

const MOB = 10n ** 12n;
const OUTPUTS = 8;
const REVIEW_MS = 2_000;

export async function walletCallFigures(): Promise<Figure[]> {
  using link = await MemoryLink.create();
  await using sender = await openSyncedWallet(link);
  await using recipient = await openSyncedWallet(link);
  await sender.sync();

  const figures: Figure[] = [];
  const count = async <T>(name: string, run: () => Promise<T>): Promise<T> => {
    const result = Promise.withResolvers<T>();
    const { roundTrips } = await link.measure(async () => result.resolve(await run()));
    figures.push({ name: `poll.${name}`, value: roundTrips, unit: "round trips" });
    return result.promise;
  };
  await count("sync", () => sender.sync());

  for (const name of ["confirm", "confirm.block"]) {
    const payee = { to: link.createAccount().defaultSubaddress, amount: MOB };
    await sender.quote(payee);
    if (name === "confirm.block") link.chain.fund(link.createAccount().defaultSubaddress, [MOB]);
    await link.clock.sleep(REVIEW_MS);
    const payment = await count(name, () => sender.pay(payee));
    await (name === "confirm" ? count("confirmed", () => payment.confirmed()) : payment.confirmed());
  }

  const { code } = await sender.gifts.create(MOB);
  await count("gift.inspect", () => recipient.gifts.inspect(code));
  await (await count("gift.claim", () => recipient.gifts.claim(code))).confirmed();

  const { bytes } = await sender.swaps.offer({ value: MOB, tokenId: 1n }, { value: MOB, tokenId: 0n });
  await count("offer.inspect", () => recipient.swaps.inspect(bytes));
  await (await count("offer.accept", () => recipient.swaps.accept(bytes))).confirmed();
  return figures;
}

async function openSyncedWallet(link: MemoryLink): Promise<OpenWallet> {
  const account = link.createAccount();
  link.chain.fund(account.defaultSubaddress, Array(OUTPUTS).fill(100n * MOB));
  link.chain.fund(account.defaultSubaddress, [100n * MOB], 1n);
  const wallet = await link.openWallet(account);
  await wallet.sync();
  return wallet;
}
