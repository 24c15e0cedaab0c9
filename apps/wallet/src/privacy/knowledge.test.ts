import { mainnet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { describeKnowledge } from "./knowledge.ts";
import { messages } from "./messages.ts";

const SERVERS = ["fog", "node", "reports", "server"] as const;
const SPENDS = [
  "pay",
  "burn",
  "createGift",
  "claimGift",
  "cancelGift",
  "takeOffer",
  "cancelOffer",
  "merge",
] as const;
const simulated = { ...mainnet, developmentRoot: new Uint8Array(1) };

test("reveals a payment's amount only to the recipient when enclaves are real", () => {
  for (const role of ["fog", "node", "reports", "ledger"] as const) {
    const { learned, notLearned } = describeKnowledge("pay", role, mainnet);
    expect(learned).not.toContain("amount");
    expect(notLearned).toContain("paymentAmount");
  }
  expect(describeKnowledge("pay", "recipient", mainnet).learned).toContain("amount");
});

test.each(SPENDS)("assumes that Fog sees the rings of the action %s", (action) => {
  const ringFacts = expect.arrayContaining(["spentCoins", "linkedPayments"]);
  expect(describeKnowledge(action, "fog", mainnet).learned).toEqual(ringFacts);
  expect(describeKnowledge(action, "server", mainnet).learned).toEqual(ringFacts);
  expect(describeKnowledge(action, "node", mainnet).learned).not.toContain("spentCoins");
});

test.each([...SPENDS, "sync", "scan", "inspectGift", "createOffer"] as const)(
  "promises nothing about servers for the action %s when enclaves are simulated",
  (action) => {
    for (const role of SERVERS) {
      expect(describeKnowledge(action, role, simulated)).toEqual({
        learned: expect.arrayContaining(["allRequests"]),
        notLearned: [],
      });
    }
    expect(describeKnowledge(action, "ledger", simulated)).toEqual(
      describeKnowledge(action, "ledger", mainnet),
    );
  },
);

test("shows a burn to everyone, but not its sender to the public", () => {
  expect(describeKnowledge("burn", "ledger", mainnet)).toEqual({
    learned: ["transaction", "burn"],
    notLearned: ["payer"],
  });
  expect(describeKnowledge("burn", "fog", mainnet).notLearned).toEqual(["balance"]);
});

test("promises nothing about a server of another network, whose enclaves may have been simulated", () => {
  expect(describeKnowledge("pay", "server", mainnet).notLearned).toEqual([]);
});

test.each(["createGift", "claimGift", "cancelGift", "createOffer", "takeOffer", "cancelOffer"] as const)(
  "hides the amount of the action %s only from parties without the link",
  (action) => {
    for (const role of ["fog", "node", "ledger"] as const) {
      const { notLearned } = describeKnowledge(action, role, mainnet);
      expect(notLearned).toContain("linkAmount");
      expect(notLearned).not.toContain("paymentAmount");
    }
    expect(describeKnowledge(action, "fog", mainnet).learned).toContain(
      action.endsWith("Gift") ? "whichGift" : "whichOffer",
    );
    expect(describeKnowledge(action, "recipient", mainnet).learned).not.toContain("sender");
  },
);

test("a new offer submits no transaction, but shows its coin to anyone with the link", () => {
  expect(describeKnowledge("createOffer", "fog", mainnet).learned).not.toContain("thatYouPay");
  expect(describeKnowledge("createOffer", "ledger", mainnet).learned).toEqual(["laterTransaction"]);
  const { learned, notLearned } = describeKnowledge("createOffer", "recipient", mainnet);
  expect(learned).toContain("offerCoin");
  expect(notLearned).not.toContain("balance");
});

test("shows the fee's priority and token to a node, but nothing about the fee to the public", () => {
  expect(describeKnowledge("pay", "node", mainnet).learned).toContain("feeClass");
  for (const action of [...SPENDS, "createOffer"] as const) {
    for (const fact of describeKnowledge(action, "ledger", mainnet).learned)
      expect(messages.facts[fact]).not.toMatch(/\bfee\b/);
  }
});

test("mentions burning only for a payment that may have been a burn", () => {
  const listHidden = (action: "pay" | "payOrBurn") =>
    describeKnowledge(action, "ledger", mainnet).notLearned.map((fact) => messages.facts[fact]);
  expect(listHidden("pay")).toContain("The amount");
  expect(listHidden("payOrBurn")).toContain("The amount, unless it’s burned");
});

test.each(["createOffer", "takeOffer", "cancelOffer"] as const)(
  "names no sender or recipient for the action %s",
  (action) => {
    for (const role of ["fog", "node", "ledger", "recipient"] as const) {
      const { learned, notLearned } = describeKnowledge(action, role, mainnet);
      for (const fact of [...learned, ...notLearned])
        expect(messages.facts[fact]).not.toMatch(/sender|recipient/);
    }
  },
);
