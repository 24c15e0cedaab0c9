import { expect, test } from "vitest";
import { consensusEnclave } from "../enclave-api/index.ts";
import type { ConsensusValue } from "../messages/index.ts";
import { mintConfigTx, mintTx } from "./testing/test-mints.ts";
import { sampleChain, TestStore } from "./testing/test-store.ts";
import { findAllWellFormed, txContext, wellFormedContext } from "./testing/tx-context.ts";
import { TxManager } from "./tx-manager.ts";
import { combineNodeValues, nodeValueRules } from "./value-rules.ts";

const cheap = wellFormedContext(1);
const expensive = wellFormedContext(2, { priority: 500n });
const doubleSpend = wellFormedContext(3, { keyImages: expensive.keyImages });

/** Returns lookups that know these transactions and have a configuration for every mint. */
const txManager = {
  knownContext: (hash: Uint8Array) => [cheap, expensive, doubleSpend].find(({ txHash }) => txHash === hash),
};

const config = mintConfigTx(1);
const configured = { mintConfigTx: config, mintConfig: config.prefix.configs[0]! };

const tx = ({ txHash: hash }: typeof cheap): ConsensusValue => ({ kind: "txHash", hash });
const mint = { kind: "mintTx", tx: mintTx(1) } as const;
const NO_MINTS = { configured: () => undefined, remainingLimit: () => 0n };
const acceptingMints = {
  ...NO_MINTS,
  refusalOfMintConfigTx: () => undefined,
  refusalOfMintTx: () => undefined,
};
const txsForPeer = () => Promise.reject(new Error("no peer should request transactions"));
const allowing = (amount: bigint) => ({
  configured: (mintTx: typeof mint.tx) => ({ ...configured, mintTx }),
  remainingLimit: () => amount,
});

test("orders transactions by fee and omits double spends", () => {
  const mintManager = NO_MINTS;
  expect(combineNodeValues([cheap, doubleSpend, expensive].map(tx), txManager, mintManager)).toEqual(
    [expensive, cheap].map(tx),
  );
});

test("returns no ballot values while a transaction is missing", () => {
  const mintManager = NO_MINTS;
  expect(combineNodeValues([tx(cheap), tx(wellFormedContext(4))], txManager, mintManager)).toBeUndefined();
});

test("omits a mint that has no configuration or exceeds the total limit", () => {
  const combined = (mintManager: Parameters<typeof combineNodeValues>[2]) =>
    combineNodeValues([mint, tx(cheap)], txManager, mintManager);
  expect(combined(allowing(mint.tx.prefix.amount))).toEqual([tx(cheap), mint]);
  expect(combined(allowing(mint.tx.prefix.amount - 1n))).toEqual([tx(cheap)]);
  expect(combined(NO_MINTS)).toEqual([tx(cheap)]);
});

test("a cached transaction is valid only until a block spends its input", async () => {
  const chain = sampleChain(3);
  const spending = chain[2]!;
  await using ledger = new TestStore(chain.slice(0, 2));
  const spent = wellFormedContext(1, { keyImages: spending.contents.keyImages.slice(0, 1) });
  const manager = new TxManager(
    {
      txsAreWellFormed: async (batch) =>
        (await findAllWellFormed(batch)).map((outcome) => ({ ...outcome, context: spent })),
      txsForPeer,
    },
    ledger.store,
  );
  const { isValid } = nodeValueRules(manager, acceptingMints);

  expect(isValid(tx(spent))).toBe(false);
  await manager.insert(txContext(1));
  expect(isValid(tx(spent))).toBe(true);

  ledger.store.appendBlock(spending);
  expect(manager.has(spent.txHash)).toBe(true);
  expect(isValid(tx(spent))).toBe(false);
});

test("limits the union of many proposals to a block that the enclave accepts", async () => {
  await using ledger = new TestStore(sampleChain(1));
  const { store } = ledger;
  // All transactions share one buffer. Seven full proposals have 700 transactions of this size.
  const wellFormedEncryptedTx = new Uint8Array(400 * 1024);
  const manager = new TxManager(
    {
      txsAreWellFormed: async (batch) =>
        (await findAllWellFormed(batch)).map((outcome) => ({ ...outcome, wellFormedEncryptedTx })),
      txsForPeer,
    },
    store,
  );
  const contexts = Array.from({ length: 700 }, (_, number) => txContext(number));
  await Promise.all(contexts.map((context) => manager.insert(context)));
  const hashes = contexts.map(({ txHash }) => txHash);
  const configValue: ConsensusValue = { kind: "mintConfigTx", tx: config };
  const nominated = [configValue, ...hashes.map((hash): ConsensusValue => ({ kind: "txHash", hash }))];

  const combined = nodeValueRules(manager, acceptingMints).combine(nominated) ?? [];

  const included = combined.flatMap((value) => (value.kind === "txHash" ? [value.hash] : []));
  const { input, maxInput } = consensusEnclave.calls.formBlock;
  // Encoding the transactions themselves would be slow, so add their sizes and length prefixes instead.
  const withoutTxs = input.encode({
    parent: store.latestBlock(),
    transactions: manager
      .provenTxs(included)
      .map((tx) => ({ ...tx, wellFormedEncryptedTx: new Uint8Array(0) })),
    mintConfigTxs: [config],
    mintTxs: [],
    rootElement: store.rootElement(),
  });
  const length = withoutTxs.length + included.length * (wellFormedEncryptedTx.length + 8);
  expect(length).toBeLessThanOrEqual(maxInput);
  expect(length).toBeGreaterThan(0.9 * maxInput);
  expect(included).toEqual(hashes.slice(0, included.length));
  expect(combined.at(-1)).toEqual(configValue);
});
