import { mainnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import type { Disclosure } from "../../session/session.ts";
import { daysOf, listParties, roleOf, summarizeEvent } from "./disclosure-summary.ts";

const network = {
  ...mainnet,
  consensus: ["mc://node.example/"],
  fogView: ["fog-view://fog.example:443/"],
  fogLedger: ["fog-ledger://fog.example:443/"],
};

const disclosure = (action: Disclosure["action"], who: string, hour = 12, day = 5): Disclosure => ({
  ...{ action, who, times: 1 },
  at: new Date(2026, 11, day, hour),
});

test("groups a day's events, each with all of its observers", () => {
  const days = daysOf([
    disclosure("sync", "fog.example", 18),
    disclosure("pay", "node.example", 17),
    disclosure("pay", "recipient", 17),
    { ...disclosure("sync", "fog.example", 9), times: 40 },
    disclosure("pay", "recipient", 8),
    disclosure("sync", "fog.example", 9, 4),
  ]);
  expect(
    days.map(({ events }) =>
      events.map(({ action, times, observers }) => [action, times, observers.map(({ who }) => who)]),
    ),
  ).toEqual([
    [
      ["sync", 41, ["fog.example"]],
      ["pay", 1, ["node.example", "recipient"]],
      ["pay", 1, ["recipient"]],
    ],
    [["sync", 1, ["fog.example"]]],
  ]);
});

test("identifies servers from the network description", () => {
  const roles = ["fog.example", "node.example", "gone.example", "recipient", "ledger"].map((who) =>
    roleOf(disclosure("pay", who), network),
  );
  expect(roles).toEqual(["fog", "node", "server", "recipient", "ledger"]);
  expect(roleOf(disclosure("rates", "rates.example"), network)).toBe("rates");
});

const createEvent = (action: Disclosure["action"], observers: readonly string[]) => ({
  action,
  at: new Date(),
  times: 1,
  observers: observers.map((who) => disclosure(action, who)),
});

test("names each party once", () => {
  const split = { ...network, fogLedger: ["fog-ledger://ledger.example:443/"] };
  expect(
    listParties(createEvent("pay", ["ledger", "fog.example", "ledger.example", "recipient"]), split),
  ).toEqual([
    { role: "recipient", hosts: ["recipient"] },
    { role: "fog", hosts: ["fog.example", "ledger.example"] },
    { role: "ledger", hosts: ["ledger"] },
  ]);
});

test.each([
  ["pay", ["recipient", "fog.example", "node.example", "ledger"], "spentCoins", "paymentAmount"],
  ["pay", ["node.example", "ledger"], "thatYouPay", "paymentAmount"],
  ["pay", ["node.example", "gone.example", "ledger"], "spentCoins", "payer"],
  ["claimGift", ["fog.example", "ledger"], "spentCoins", "balance"],
  ["sync", ["fog.example"], "paymentCount", "ownPayments"],
  ["rates", ["rates.example"], "internetAddress", "balance"],
] as const)("summarizes the action %s that %j observed", (action, observers, learned, hidden) => {
  expect(summarizeEvent(createEvent(action, observers), network)).toEqual({ learned, hidden });
});

test("claims that nothing was hidden from servers whose enclaves are simulated", () => {
  const simulated = { ...network, developmentRoot: new Uint8Array(1) };
  expect(summarizeEvent(createEvent("sync", ["fog.example"]), simulated)).toEqual({
    learned: "allRequests",
    hidden: undefined,
  });
  expect(summarizeEvent(createEvent("pay", ["fog.example", "ledger"]), simulated).hidden).toBe("payer");
});
