/** Runs every reason for a repeat against every client. */
import { AccountKey, encodePrintable, readPrintable } from "@mobilecoin-ts/account";
import { describe, expect, test } from "vitest";
import { type Client, createCliClient, createSdkClient, type Tab, webWallet } from "./clients.ts";
import { MOB, type Order, World } from "./world.ts";

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

/** A client's column. `chat` and `ownKeyChat` differ from a review only for a request. */
type Column = "review" | "chat" | "keyless" | "payout" | "ownKeyReview" | "ownKeyChat" | "deliberate";
type Result = "pays" | "warns" | "rejects";

const CLIENTS: readonly (readonly [string, Column, Client])[] = [
  ["pay", "keyless", createSdkClient("pay", false)],
  ["a review", "review", createSdkClient("review", false)],
  ["a chat", "chat", createSdkClient("chat", false)],
  ["send --yes", "keyless", createCliClient("send", false)],
  ["payout --yes", "payout", createCliClient("payout", false)],
  ["the web wallet", "review", webWallet],
  ["pay with a key", "deliberate", createSdkClient("pay", true)],
  ["a review with a key", "ownKeyReview", createSdkClient("review", true)],
  ["a bot with a key", "ownKeyChat", createSdkClient("chat", true)],
  ["send --yes with a key", "deliberate", createCliClient("send", true)],
  ["payout --allow-repeats", "deliberate", createCliClient("payout", true)],
];

/** The result of each column. A missing one pays, and `null` means that the client cannot make such a payment. */
type Results = Partial<Record<Column, Result | null>>;

const EQUAL: Results = { review: "warns", chat: "warns", keyless: "rejects", payout: "rejects" };
const PAID_REQUEST: Results = {
  review: "warns",
  chat: "rejects",
  keyless: "rejects",
  ownKeyReview: "warns",
  ownKeyChat: "rejects",
};

interface Situation {
  readonly name: string;
  readonly to?: "request" | "open request";
  /** Makes the earlier payment. */
  readonly prepare: (world: World, tab: Tab, order: Order) => Promise<unknown>;
  /** The time that passes after it. */
  readonly age?: number;
  /** Whether the earlier payment can be stored while the new one is being built. */
  readonly canRace?: boolean;
  readonly results: Results;
}

const pay: Situation["prepare"] = (_world, tab, order) => tab.pay(order, "earlier");

/** Pays 1 MOB. `send` pays only a request's whole amount, so this uses a copy of the request that asks for that part. */
const payPart: Situation["prepare"] = (_world, tab, order) => {
  const code = readPrintable(order.to);
  const isRequest = code.kind === "paymentRequest";
  const to = isRequest ? encodePrintable({ ...code, request: { ...code.request, value: MOB } }) : order.to;
  return tab.pay({ to, amount: MOB }, "earlier");
};

function stuck(prepare: Situation["prepare"]): Situation["prepare"] {
  return (world, tab, order) => {
    world.stickNext();
    return prepare(world, tab, order);
  };
}

/** Makes a payment without a key whose call fails, although the node forwards its transaction. */
const interrupt: Situation["prepare"] = async ({ ledger }, tab, order) => {
  ledger.fates.push("rejected");
  await expect(tab.pay(order)).rejects.toThrow();
  for (const tx of ledger.proposed.slice(-1)) await ledger.propose(tx);
};

const payBatchElsewhere: Situation["prepare"] = (world, _tab, { to }) =>
  world.onOtherDevice(async (wallet) => {
    const code = readPrintable(to);
    const paymentRequestId = code.kind === "paymentRequest" ? code.request.paymentId : 0n;
    const other = { to: AccountKey.random().defaultSubaddress, amount: MOB, paymentRequestId };
    await wallet.pay([{ to, amount: MOB }, other]);
  });

const SITUATIONS: readonly Situation[] = [
  { name: "an equal payment is undecided", prepare: stuck(pay), age: 3 * DAY, canRace: true, results: EQUAL },
  { name: "an equal payment has just landed", prepare: pay, age: 9 * MINUTE, canRace: true, results: EQUAL },
  {
    name: "another device has just made an equal payment",
    prepare: (world, _tab, order) => world.onOtherDevice((wallet) => wallet.pay(order)),
    age: 9 * MINUTE,
    results: EQUAL,
  },
  {
    name: "an equal payment is 11 minutes old",
    prepare: pay,
    age: 11 * MINUTE,
    results: { payout: "rejects" },
  },
  { name: "an equal payment is three days old", prepare: pay, age: 3 * DAY, results: {} },
  {
    name: "an equal payment was interrupted six days ago",
    prepare: interrupt,
    age: 6 * DAY,
    canRace: true,
    results: EQUAL,
  },
  { name: "an equal payment was interrupted eight days ago", prepare: interrupt, age: 8 * DAY, results: {} },
  {
    name: "the request is partly paid",
    to: "request",
    prepare: payPart,
    age: 30 * DAY,
    canRace: true,
    results: PAID_REQUEST,
  },
  {
    name: "the request has an undecided payment",
    to: "request",
    prepare: stuck(payPart),
    canRace: true,
    results: PAID_REQUEST,
  },
  {
    name: "the request has an unknown share of a batch",
    to: "request",
    prepare: payBatchElsewhere,
    age: 30 * DAY,
    results: PAID_REQUEST,
  },
  {
    name: "a request without an amount has a payment",
    to: "open request",
    prepare: payPart,
    canRace: true,
    results: { review: "warns", ownKeyReview: "warns", chat: null, ownKeyChat: null },
  },
  {
    name: "a payment of another amount is undecided",
    prepare: stuck(payPart),
    canRace: true,
    results: { review: "warns", chat: "warns" },
  },
  { name: "a payment of another amount has landed", prepare: payPart, results: {} },
];

async function setUp(client: Client, to?: Situation["to"]) {
  const world = await World.create();
  const request = await world.requestInRoom(3n * MOB);
  const codes = {
    request,
    "open request": world.shop.paymentRequest().code,
    address: String(world.shop.address),
  };
  const order = { to: codes[to ?? "address"], amount: 3n * MOB };
  return { world, order, openTab: client(world) };
}

/** Checks that a payment is reported as sent, and reaches the shop, exactly if it should. */
async function expectPaid(world: World, before: bigint, confirming: Promise<boolean>, isPaid: boolean) {
  expect(await confirming).toBe(isPaid);
  await expect.poll(() => world.readReceived()).toBe(before + (isPaid ? 3n * MOB : 0n));
}

describe.for(CLIENTS)("%s", ([, column, client]) => {
  const cases = SITUATIONS.flatMap(({ results, ...situation }) => {
    const { [column]: result = "pays" } = results;
    return result === null ? [] : [{ ...situation, result }];
  });

  test.for(cases)("$result if $name, also after a restart", async ({ to, prepare, age = 0, result }) => {
    const { world, order, openTab } = await setUp(client, to);
    const first = await openTab();
    await prepare(world, first, order);
    const before = await world.readReceived();
    world.advance(age);
    if (result !== "pays") {
      const attempt = await first.begin(order);
      expect(attempt.hasWarning).toBe(result === "warns");
      if (result === "rejects") await expectPaid(world, before, attempt.confirm(), false);
    }
    await first.close();

    const attempt = await (await openTab()).begin(order);
    expect(attempt.hasWarning).toBe(result === "warns");
    await expectPaid(world, before, attempt.confirm(), result !== "rejects");
  });

  // The person has seen no warning, so the confirmation approves nothing.
  const races = cases.filter(({ canRace }) => canRace);
  test.for(races)(
    "pays only if it would not warn or reject, if $name while it builds",
    async ({ to, prepare, result }) => {
      const { world, order, openTab } = await setUp(client, to);
      const [tab, other] = [await openTab(), await openTab()];
      const attempt = await tab.begin(order);
      const { reached, resume } = world.suspendNext();
      const confirming = attempt.confirm();
      await Promise.race([reached, confirming]);
      await prepare(world, other, order);
      const before = await world.readReceived();
      resume();
      await expectPaid(world, before, confirming, result === "pays");
    },
  );

  const isSeparate = ["deliberate", "ownKeyReview", "ownKeyChat"].includes(column);
  test(`pays ${isSeparate ? "both" : "one"} of two equal payments that are confirmed at once`, async () => {
    const { world, order, openTab } = await setUp(client);
    const tabs = [await openTab(), await openTab()];
    const attempts = await Promise.all(tabs.map((tab) => tab.begin(order)));
    const results = await Promise.all(attempts.map((attempt) => attempt.confirm()));
    expect(results.sort()).toEqual([isSeparate, true]);
    await expect.poll(() => world.readReceived()).toBe(isSeparate ? 6n * MOB : 3n * MOB);
  });
});
