import { afterEach, beforeEach, expect, test } from "vitest";
import type { ConsensusValue } from "../../messages/index.ts";
import { endOfTurn } from "../end-of-turn.ts";
import { mintConfigTx } from "../testing/test-mints.ts";
import { sampleChain } from "../testing/test-store.ts";
import { TEST_EVIDENCE, TestWorker } from "../testing/test-worker.ts";
import { BlockMaker } from "./block-maker.ts";

const chain = sampleChain(2);
const txs = [1, 2, 3].map((number) => mintConfigTx(number));
const ballot = (at: number): ConsensusValue[] => [{ kind: "mintConfigTx", tx: txs[at]! }];

let node: TestWorker;
let maker: BlockMaker;
beforeEach(() => {
  node = new TestWorker(chain.slice(0, 1));
  maker = new BlockMaker({
    store: node.ledger.store,
    enclave: { formBlock: node.formBlock },
    txManager: node.txManager,
    mintManager: { configured: () => undefined },
    evidence: { get: async () => TEST_EVIDENCE },
    metadataOf: () => chain[0]!.metadata!,
    clock: node.clock,
  });
});
afterEach(() => node[Symbol.asyncDispose]());

test("forms the block again if other values are needed, without waiting for the early one", async () => {
  node.formBlock.mockReturnValueOnce(new Promise(() => {}));
  maker.formEarly(ballot(0));
  const candidate = await maker.form(1n, ballot(1));
  expect(candidate?.contents.validatedMintConfigTxs[0]?.mintConfigTx).toEqual(txs[1]);
});

test("forms the block again if the parent has changed", async () => {
  maker.formEarly(ballot(0));
  node.ledger.store.appendBlock(chain[1]!);
  expect((await maker.form(2n, ballot(0)))?.block.parentId).toEqual(chain[1]!.block.id);
});

test("forms the block again if the early attempt failed", async () => {
  node.formBlock.mockRejectedValueOnce(new Error("the enclave is busy"));
  maker.formEarly(ballot(0));
  expect((await maker.form(1n, ballot(0)))?.block.index).toBe(1n);
});

test("forms a block again once if an enclave worker exits", async () => {
  const exited = new Error("an enclave worker thread exited");
  node.formBlock.mockRejectedValueOnce(exited);
  expect((await maker.form(1n, ballot(0)))?.block.index).toBe(1n);
  node.formBlock.mockRejectedValue(exited);
  await expect(maker.form(1n, ballot(1))).rejects.toBe(exited);
});

test("forms one early block at a time, and at most two per slot", async () => {
  maker.formEarly(ballot(0));
  maker.formEarly(ballot(1));
  expect(node.formBlock).toHaveBeenCalledTimes(1);
  for (const at of [0, 1, 2]) {
    await endOfTurn();
    maker.formEarly(ballot(at));
  }
  expect(node.formBlock.mock.calls.map(([{ mintConfigTxs }]) => mintConfigTxs[0])).toEqual(txs.slice(0, 2));
  expect(node.ledger.store.blockCount()).toBe(1n);
});

test("forms no block for a slot that is over, or without its transactions", async () => {
  expect(await maker.form(1n, [{ kind: "txHash", hash: new Uint8Array(32) }])).toBeUndefined();
  node.ledger.store.appendBlock(chain[1]!);
  expect(await maker.form(1n, ballot(0))).toBeUndefined();
  expect(node.formBlock).not.toHaveBeenCalled();
});
