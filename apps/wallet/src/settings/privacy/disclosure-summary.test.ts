import { mainnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import type { Disclosure } from "../../session/session.ts";
import { daysOf, roleOf } from "./disclosure-summary.ts";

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
