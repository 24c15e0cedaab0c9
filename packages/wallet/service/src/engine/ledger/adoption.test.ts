import { AccountKey } from "@mobilecoin-ts/account";
import { type Clock, systemClock } from "@mobilecoin-ts/runtime";
import { openWallet } from "@mobilecoin-ts/sdk";
import { silentLogger } from "@mobilecoin-ts/service";
import { blockVersion, createTxOut, fakeFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { afterEach, expect, test, vi } from "vitest";
import { memoryDatabase } from "../../testing/test-database.ts";
import { ledgerOfStrangers, MOB, synced, testEngine } from "../../testing/test-engine.ts";
import { LedgerLookups } from "./ledger-lookups.ts";

const accountKey = AccountKey.random();
const stranger = AccountKey.random().defaultSubaddress;
let skippedMs = 0;
const clock: Clock = {
  now: () => systemClock.now() + skippedMs,
  sleep: (_, signal) => systemClock.sleep(5, signal),
};
const { blockOutputs } = LedgerLookups.prototype;

afterEach(() => vi.restoreAllMocks());

/** Returns an output for the account. Its public key is always the same. */
function createDeposit(value: bigint, tokenId = 0n): TxOut {
  return createTxOut({
    blockVersion: blockVersion(4),
    amount: { value, tokenId },
    recipient: accountKey.defaultSubaddress,
    eFogHint: fakeFogHint(),
    txPrivateKey: accountKey.viewPrivateKey,
  }).txOut;
}

/** Opens an engine with a deposit in block 1. `adopt` restarts it with verified blocks, one of which can differ. */
async function setUp() {
  const network = ledgerOfStrangers(12);
  network.append([createDeposit(MOB)]);
  const options = { network, database: memoryDatabase(), logger: silentLogger };
  const engine = await testEngine(options);
  const account = await engine.importAccount({ accountKey });
  await synced(engine, network);
  const adopt = async (altered = 1n, alter = (outputs: readonly TxOut[]) => outputs) => {
    await engine.close();
    Object.assign(network, { verifiesBlocks: true, readOriginKey: async () => undefined });
    vi.spyOn(LedgerLookups.prototype, "blockOutputs").mockImplementation(async (index) => {
      const block = await blockOutputs.call(engine.ledger, index);
      return index === altered ? { ...block, outputs: alter(block.outputs) } : block;
    });
    await (await testEngine({ ...options, clock })).close();
  };
  return { network, engine, account, adopt };
}

test("a deposit must match its block's output, and is checked only once", async () => {
  const { adopt } = await setUp();
  const real = createDeposit(MOB);
  for (const txOut of [
    createDeposit(MOB - 1n),
    createDeposit(MOB, 1n),
    { ...real, publicKey: stranger.spendPublicKey },
    { ...real, targetKey: stranger.spendPublicKey },
    { ...real, targetKey: new Uint8Array(32).fill(255) },
    { ...real, maskedAmount: undefined },
  ])
    await expect(adopt(1n, () => [txOut])).rejects.toThrow("contradict 1 of");
  await adopt();
  await adopt(1n, () => []);
});

test("a removed account's deposit must be in its block", async () => {
  const { engine, account, adopt } = await setUp();
  await engine.removeAccount(account.id);
  await expect(adopt(1n, () => [])).rejects.toThrow("contradict 1 of");
  await adopt();
});

test("a payment's output and change must be in its block", async () => {
  const { network, engine, account, adopt } = await setUp();
  const log = await account.pay({ payees: [{ to: stranger, amount: { value: 1n, tokenId: 0n } }] });
  await synced(engine, network);
  for (const output of [log.outputs[0]!, log.change[0]!]) {
    const isOther = ({ publicKey }: TxOut) => Buffer.compare(publicKey, output.publicKey) !== 0;
    await expect(adopt(2n, (outputs) => outputs.filter(isOther))).rejects.toThrow("contradict 1 of");
  }
  await adopt();
});

test.for([
  [5, 0, 0],
  [1, 30, 1],
  [3, 35, 2],
])(
  "an archive that fails %i times, after %i seconds each, causes %i warnings",
  async ([failures = 0, seconds = 0, warnings = 0]) => {
    const { network, engine, adopt } = await setUp();
    await engine.close();
    const heights = async () => {
      if (failures-- <= 0) return network.networkState();
      skippedMs += seconds * 1_000;
      return { blockCount: 1n, txOutCount: 12n };
    };
    Object.assign(network, { heights });
    const warn = vi.spyOn(silentLogger, "warn");
    await adopt();
    const warning = [{ err: expect.any(Error) }, expect.stringContaining("--tx-source-url")];
    expect(warn.mock.calls).toEqual(Array(warnings).fill(warning));
  },
);

test.for([
  { readOriginKey: async () => undefined },
  { openFogAccount: () => expect.unreachable() },
  { verifiesBlocks: true },
])("a wrapper that forwards only %o is rejected", async (forwarded) => {
  const network = Object.assign(ledgerOfStrangers(1), forwarded);
  await expect(testEngine({ network })).rejects.toThrow("incomplete wrapper");
  await expect(openWallet({ account: accountKey, network })).rejects.toThrow("incomplete wrapper");
});
