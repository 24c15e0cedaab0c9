import { AccountKey } from "@mobilecoin-ts/account";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import { expect, test, vi } from "vitest";
import { Merging } from "../pay/merging.ts";
import type { OpenAccount } from "../session/session.ts";
import { ledgerWithDecoys } from "../session/testing/decoys.ts";
import { TestBrowser } from "../session/testing/test-browser.ts";
import {
  computeLimits,
  fetchAllConditions,
  findKnownFee,
  findMaxFill,
  findShortfall,
  quoteMerges,
  type SpendKind,
} from "./limits.ts";
import { offerSpend, swapSpend } from "./link-spends.ts";
import { type Spend, SpendReview } from "./spend-review.ts";

const MOB = 10n ** 12n;
const EUSD = 10n ** 6n;
const SMALL_OUTPUTS = Array<bigint>(18).fill(MOB);

/** Opens an account with MOB and another with eUSD, on one ledger. */
async function openAccounts(mob: readonly bigint[], eusd: readonly bigint[] = [10n * EUSD]) {
  const ledger = ledgerWithDecoys();
  ledger.validates = true;
  const open = async (values: readonly bigint[], tokenId: bigint) => {
    const browser = new TestBrowser(ledger);
    ledger.fund(AccountKey.fromMnemonic(browser.words).defaultSubaddress, values, tokenId);
    const account = (await browser.openTab()).session.account.value;
    await account.refresh();
    return account;
  };
  return { ledger, account: await open(mob, 0n), other: await open(eusd, 1n) };
}

async function readLimits({ wallet }: OpenAccount, kind: SpendKind, tokenId = 0n) {
  return computeLimits(wallet, kind, tokenId, await wallet[INTERNALS].fetchConditions(tokenId));
}

/** Expects a spend's review to lead to the merge page, and then merges and confirms as those pages do. */
async function mergeAndConfirm({ wallet }: OpenAccount, spend: Spend, amount: bigint) {
  const review = new SpendReview(spend);
  await review.quote();
  const quoted = review.state.value;
  if (quoted.is !== "inPieces") throw new Error(`expected a merge, got ${quoted.is}`);
  const { tokenId, fee, merges, outputs } = quoted.cost;
  const merging = new Merging(wallet);
  await merging.run({
    amount,
    tokenId,
    maxFee: fee,
    maxSteps: merges,
    ...(outputs !== undefined && { outputs }),
  });
  expect(merging.state.value).toEqual({ is: "merged" });

  await review.quote();
  const sent = await review.confirm(review.state.value);
  expect(review.state.value.is).toBe("sending");
  return sent?.id;
}

test("a gift of Max can be funded after merging, and a view-only payment stays within one transaction", async () => {
  const { account } = await openAccounts(SMALL_OUTPUTS);
  const { wallet, code: to } = account;
  const { max } = await readLimits(account, "gift");
  const unsigned = await readLimits(account, "unsigned");
  expect(await wallet.maxSpendable(0n)).toEqual({ atOnce: unsigned.max, afterMerging: max });
  expect(findShortfall(max, unsigned, { total: 18n * MOB, spendable: 18n * MOB })).toBe("inPieces");
  await expect(wallet.quote({ to, amount: max + 1n })).rejects.toMatchObject({ code: "InsufficientFunds" });

  const send = () => wallet.gifts.create(max).then(() => undefined);
  await mergeAndConfirm(account, { quote: () => wallet.quote({ to, amount: max }), send }, max);
});

test("an offer of Max can be created from 18 small outputs of a second token", async () => {
  const { other } = await openAccounts([MOB], Array<bigint>(18).fill(EUSD));
  const { max, atOnce } = await readLimits(other, "offer", 1n);
  expect(atOnce).toBe(EUSD);
  expect(max).toBeGreaterThan(17n * EUSD);
  expect(await quoteMerges(other.wallet, "offer", { value: EUSD, tokenId: 1n })).toBeUndefined();
  expect(await quoteMerges(other.wallet, "offer", { value: max + 1n, tokenId: 1n })).toBeUndefined();

  const spend = offerSpend(other, { value: max, tokenId: 1n }, { value: MOB, tokenId: 0n }, {});
  await mergeAndConfirm(other, spend, max);
  expect((await other.wallet.swaps.list()).map(({ terms }) => terms.gives.value)).toEqual([max]);
  expect((await readLimits(other, "payment", 1n)).max).toBe(0n);
});

test("the largest affordable part of an offer can be accepted with 18 small outputs", async () => {
  const { account, other } = await openAccounts(SMALL_OUTPUTS);
  const { bytes } = await other.wallet.swaps.offer("7 eUSD", "30 MOB", { partial: { minFill: EUSD } });
  const { max } = await readLimits(account, "swap");
  const fill = findMaxFill(7n * EUSD, 30n * MOB, max);
  const readTerms = async (part: bigint) => {
    const status = await account.wallet.swaps.inspect(bytes, { fill: part });
    if (status.state !== "open") throw new Error(`expected an open offer, got ${status.state}`);
    return status.terms;
  };
  expect((await readTerms(fill + 1n)).wants.value).toBeGreaterThan(max);
  expect(findMaxFill(7n * EUSD, 30n * MOB, 31n * MOB)).toBe(7n * EUSD);

  const terms = await readTerms(fill);
  const id = await mergeAndConfirm(account, swapSpend(account, { bytes, terms }, fill), terms.wants.value);
  await (await account.wallet.payment(id ?? ""))?.confirmed();
  expect((await account.wallet.payment(id ?? ""))?.outcome).toBe("paid");
});

test("a swap needs a merge one output earlier than a payment does", async () => {
  const { account } = await openAccounts(SMALL_OUTPUTS);
  const { atOnce = 0n } = await readLimits(account, "swap");
  const fee = await account.wallet.minimumFee(0n);
  expect((await readLimits(account, "payment")).atOnce).toBe(atOnce + MOB - fee);
  const quote = (value: bigint) => quoteMerges(account.wallet, "swap", { value, tokenId: 0n });
  expect([await quote(atOnce), (await quote(atOnce + 1n))?.merges]).toEqual([undefined, 1]);
});

test("Max omits the outputs that a pending payment has reserved", async () => {
  const { ledger, account, other } = await openAccounts([5n * MOB, 5n * MOB]);
  const { wallet } = account;
  ledger.fate = "forgotten";
  await wallet.pay({ to: other.code, amount: MOB });
  const { max } = await readLimits(account, "payment");
  expect(max).toBe(5n * MOB - (await wallet.minimumFee(0n)));
  expect(await wallet.quote({ to: other.code, amount: max })).toMatchObject({ merges: 0 });
});

test("an offer of the minimum can be accepted, and a smaller one cannot", async () => {
  const { account, other } = await openAccounts([MOB], [EUSD, EUSD]);
  const { min } = await readLimits(other, "offer", 1n);
  const quote = async (value: bigint) =>
    swapSpend(
      account,
      await other.wallet.swaps.offer({ value, tokenId: 1n }, { value: 1n, tokenId: 0n }),
    ).quote({});
  await expect(quote(min - 1n)).rejects.toMatchObject({ reason: "nothingAfterFee" });
  await expect(quote(min)).resolves.toMatchObject({ merges: 0 });
});

test("one request makes the network's fee known for every token", async () => {
  const { ledger, account, other } = await openAccounts([MOB]);
  const { wallet } = account;
  const networkState = vi.spyOn(ledger, "networkState");
  const conditions = await fetchAllConditions(wallet);
  expect([findKnownFee(wallet, 0n), findKnownFee(wallet, 1n)]).toEqual([400_000_000n, 1_024n]);
  expect([findKnownFee(wallet, 99n), findKnownFee(other.wallet, 1n)]).toEqual([undefined, undefined]);
  expect(networkState).toHaveBeenCalledOnce();
  expect(conditions.get(1n)).toEqual(await wallet[INTERNALS].fetchConditions(1n));
});
