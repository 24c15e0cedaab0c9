import { Code, ConnectError } from "@connectrpc/connect";
import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { aesGcm, hkdfSha512 } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import {
  blockVersion,
  createTxOut,
  encryptFogHint,
  keyImageOf,
  recordOfTxOut,
  recoverOnetimePrivateKey,
  SubaddressTable,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import { f, message } from "@mobilecoin-ts/wire";
import * as fc from "fast-check";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { MemoryLedgerService, MemoryView } from "../testing/index.ts";
import {
  type BlockRange,
  SEARCH_CODES,
  type ViewAnswer,
  viewAnswerCodec,
  viewQueryCodec,
} from "../view-messages.ts";
import type { EnclaveCall } from "./enclave-call.ts";
import { balancesOf, FogAccount, type FogAccountOptions, type FogSnapshot } from "./fog-account.ts";
import type { LedgerClient } from "./ledger-client.ts";
import { decodeStoredAccount, encodeStoredAccount } from "./stored-account.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(5));
const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(6));

/** The length of a small state's last two fields, which release 0.2 lacks: the provider hash and the block count. */
const ADDED_FIELDS_LENGTH = 34 + 2;

let view: MemoryView;
let ledger: MemoryLedgerService;

beforeEach(() => {
  view = new MemoryView();
  ledger = new MemoryLedgerService();
});

/** Returns an output and its key image. Change hints use the default subaddress, which is the one Fog searches for. */
function pay(value: bigint, subaddress = 0n, to = account) {
  const addressee = to.subaddress(subaddress === CHANGE_SUBADDRESS ? 0n : subaddress);
  const { txOut, sharedSecret } = createTxOut({
    blockVersion: blockVersion(4),
    amount: { value, tokenId: 0n },
    recipient: to.subaddress(subaddress),
    eFogHint: encryptFogHint(view.ingressPublicKey, addressee),
  });
  const privateKey = recoverOnetimePrivateKey(sharedSecret, to.subaddressSpendPrivateKey(subaddress));
  return { txOut, keyImage: keyImageOf(privateKey) };
}

function append(outputs: readonly { readonly txOut: TxOut }[], keyImages: readonly Uint8Array[] = []): void {
  view.append(outputs.map(({ txOut }) => txOut));
  ledger.append(
    outputs.map(({ txOut }) => txOut),
    keyImages,
  );
}

const open = (options: Partial<FogAccountOptions> = {}) =>
  new FogAccount({ account, queryView: view.query, ledger: ledger.client, ...options });

const summarize = (snapshot: FogSnapshot) => [snapshot.blockCount, balancesOf(snapshot).get(0n) ?? 0n];

/** Wraps the view service to tamper with its responses. */
const altered =
  (change: (response: ViewAnswer, searchKeys: readonly Uint8Array[]) => ViewAnswer): EnclaveCall =>
  async (request) => {
    const response = viewAnswerCodec.decode(await view.query(request));
    return viewAnswerCodec.encode(change(response, viewQueryCodec.decode(request.plaintext).searchKeys));
  };

/** An event that affects an account or the Fog servers. */
type Step =
  | {
      readonly kind: "block";
      readonly credits: readonly bigint[];
      readonly subaddress: bigint;
      readonly spends: number;
    }
  | { readonly kind: "view" | "ledger" | "restart" | "lose" | "reopen" | "sync" };

const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 4,
    arbitrary: fc.record({
      kind: fc.constant("block" as const),
      credits: fc.array(fc.bigInt(1n, 99n), { maxLength: 4 }),
      subaddress: fc.constantFrom(0n, 0n, 7n, CHANGE_SUBADDRESS),
      spends: fc.nat(3),
    }),
  },
  {
    weight: 8,
    arbitrary: fc.record({
      kind: fc.constantFrom("view", "view", "ledger", "ledger", "restart", "lose", "reopen", "sync", "sync"),
    }) as fc.Arbitrary<Step>,
  },
);

describe("a Fog account", () => {
  test("reports balances that are correct at the stated block count, whichever server is behind", async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), async (steps) => {
        view = new MemoryView();
        ledger = new MemoryLedgerService();
        const balances = [0n];
        const unspent: { readonly keyImage: Uint8Array; readonly value: bigint }[] = [];
        const toView: TxOut[][] = [];
        const toLedger: [TxOut[], Uint8Array[]][] = [];
        const feedView = () => toView.splice(0, 1).forEach((outputs) => void view.append(outputs));
        const feedLedger = () => toLedger.splice(0, 1).forEach((block) => void ledger.append(...block));
        let wallet = open();
        wallet.searchFor(7n);
        let last = 0n;
        const check = async () => {
          const [blockCount, balance] = summarize(await wallet.sync()) as [bigint, bigint];
          expect(balance).toBe(balances[Number(blockCount)]);
          expect(blockCount).toBeGreaterThanOrEqual(last);
          last = blockCount;
        };
        const act = async (next: Step) => {
          switch (next.kind) {
            case "block": {
              const spent = unspent.splice(0, next.spends);
              const paid = next.credits.map((value) => ({ ...pay(value, next.subaddress), value }));
              const others = [pay(5n, 0n, stranger)];
              const outputs = [...paid, ...others].map(({ txOut }) => txOut);
              toView.push(outputs);
              toLedger.push([outputs, spent.map(({ keyImage }) => keyImage)]);
              unspent.push(...paid);
              return void balances.push(unspent.reduce((sum, { value }) => sum + value, 0n));
            }
            case "view":
              return feedView();
            case "ledger":
              return feedLedger();
            case "restart":
              return view.restart();
            case "lose":
              view.lose();
              while (toView.length > 0) feedView();
              return view.replace();
            case "reopen":
              wallet = open({ stored: wallet.store() });
              return;
            case "sync":
              return check();
          }
        };
        for (const next of steps) await act(next);
        while (toView.length > 0) feedView();
        while (toLedger.length > 0) feedLedger();
        await check();
        expect(last).toBe(BigInt(balances.length - 1));
        const fresh = open();
        fresh.searchFor(7n);
        expect(summarize(await fresh.sync())).toEqual([last, balances.at(-1)]);
      }),
      { numRuns: 15 },
    );
  });

  // Callers base tombstone blocks, block requests and polling on the block count.
  test.each([
    ["never paid", []],
    ["paid before the lag", [0]],
    ["paid during the lag", [3]],
    ["paid before and during the lag", [0, 4]],
  ])("stops at Fog ledger's block count if it was %s, also after reopening", async (_, paidBlocks) => {
    const lagging: TxOut[][] = [];
    for (let block = 0; block < 6; block++) {
      const outputs = paidBlocks.some((paid) => paid === block) ? [pay(1n).txOut] : [];
      view.append(outputs);
      if (block < 2) ledger.append(outputs);
      else lagging.push(outputs);
    }
    const wallet = open();
    const counts = [(await wallet.sync()).blockCount];
    const reopened = open({ stored: wallet.store() });
    counts.push(reopened.snapshot.blockCount, (await reopened.sync()).blockCount);
    for (const outputs of lagging) ledger.append(outputs);
    counts.push((await reopened.sync()).blockCount);
    expect(counts).toEqual([2n, 2n, 2n, 6n]);
  });

  test("does not count an adopted output before checking it, also after reopening", async () => {
    const output = pay(2n, 1n);
    append([output]);
    append([pay(1n)], [output.keyImage]);
    const wallet = open();
    await wallet.sync();
    const record = recordOfTxOut(output.txOut, { globalIndex: 0n, blockIndex: 0n, timestamp: 0n });
    wallet.adopt({ records: [record], subaddresses: [], blockCount: 2n });
    const reopened = open({ stored: wallet.store() });
    expect([reopened.snapshot, await reopened.sync()].map(summarize)).toEqual([
      [0n, 0n],
      [2n, 1n],
    ]);
  });

  // 06 section 2.18: an observer learns the number of records only to within a factor of two.
  test.each([
    [
      [0, 1],
      [0, 4],
    ],
    [
      [2, 9],
      [0, 4, 8],
    ],
    [
      [10, 25],
      [0, 4, 8, 16],
    ],
    [[26], [0, 4, 8, 16, 32]],
  ])("sends the same queries for any of %j records", async (counts, queries) => {
    for (const count of counts) {
      view = new MemoryView();
      append([]);
      const wallet = open();
      await wallet.sync();
      const earlier = view.queries.length;
      append(Array.from({ length: count }, () => pay(1n)));
      expect((await wallet.sync()).txOuts).toHaveLength(count);
      expect(view.queries.slice(earlier)).toEqual(queries);
    }
  });

  test.each([0, 31])("finds %i records with one query in its first sync", async (count) => {
    append(Array.from({ length: count }, () => pay(1n)));
    expect((await open().sync()).txOuts).toHaveLength(count);
    expect(view.queries).toEqual([0, 40]);
  });

  test("syncs in three round trips after a week and 20 payments", async () => {
    let roundTrips = 0;
    const counting = <Args extends unknown[], T>(call: (...args: Args) => T) => {
      return (...args: Args): T => {
        roundTrips++;
        return call(...args);
      };
    };
    const { client } = ledger;
    const earlier = Array.from({ length: 110 }, () => pay(1n));
    append(earlier);
    const before = open();
    await before.sync();
    const wallet = open({
      stored: before.store(),
      queryView: counting(view.query),
      ledger: {
        blocks: counting((ranges) => client.blocks(ranges)),
        checkKeyImages: counting((keyImages) => client.checkKeyImages(keyImages)),
      },
    });
    // Each payment spends an output and creates change. Most blocks belong to others, and ingest restarts.
    for (let payment = 0; payment < 20; payment++) {
      if (payment % 10 === 5) view.restart();
      append([pay(1n)], [earlier[payment]!.keyImage]);
      for (let block = 0; block < 10; block++) append([]);
    }
    expect(summarize(await wallet.sync())).toEqual([221n, 110n]);
    expect(roundTrips).toBe(3);
  });

  test("counts an output that is spent in a later block, and marks it as spent", async () => {
    const { txOut, keyImage } = pay(3n);
    append([{ txOut }]);
    ledger.append([], [keyImage]);
    const snapshot = await open().sync();
    expect(summarize(snapshot)).toEqual([1n, 3n]);
    expect(snapshot.txOuts[0]!.spent).toEqual({ blockIndex: 1n, time: undefined });
    expect(snapshot.knownBlockCount).toBe(2n);
  });

  test("keeps its snapshot while searching for a new subaddress", async () => {
    append([pay(1n), pay(10n, 7n)]);
    let isBroken = false;
    const queryView: EnclaveCall = async (request) => {
      if (isBroken) throw new Error("offline");
      return view.query(request);
    };
    const wallet = open({ queryView });
    expect(summarize(await wallet.sync())).toEqual([1n, 1n]);
    wallet.searchFor(7n);
    isBroken = true;
    await expect(wallet.sync()).rejects.toThrow("offline");
    expect(summarize(wallet.snapshot)).toEqual([1n, 1n]);
    isBroken = false;
    expect(summarize(await wallet.sync())).toEqual([1n, 11n]);
  });

  describe("finds that an older output is spent, although there is no new block,", () => {
    /** Returns a synced wallet. The ledger has this output in block 0, and spends it in block 1. */
    async function syncedPast(output: ReturnType<typeof pay>, options: Partial<FogAccountOptions> = {}) {
      append([output]);
      append([pay(1n)], [output.keyImage]);
      const wallet = open(options);
      await wallet.sync();
      return wallet;
    }

    async function expectSpent(wallet: FogAccount): Promise<void> {
      const { blockCount, txOuts } = await wallet.sync();
      expect([blockCount, ...txOuts.map(({ spent }) => spent?.blockIndex)]).toEqual([2n, 1n, undefined]);
    }

    test("after its subaddress is added to the search", async () => {
      const subaddresses = SubaddressTable.ofAccount(account.viewAccountKey(), [0n, 7n]);
      const wallet = await syncedPast(pay(2n, 7n), { subaddresses });
      wallet.searchFor(7n);
      await expectSpent(wallet);
    });

    test("after its subaddress is added to the table", async () => {
      const subaddresses = SubaddressTable.ofAccount(account.viewAccountKey(), [0n]);
      const wallet = await syncedPast(pay(2n, CHANGE_SUBADDRESS), { subaddresses });
      subaddresses.add(account.subaddress(CHANGE_SUBADDRESS).spendPublicKey, CHANGE_SUBADDRESS);
      await expectSpent(wallet);
    });

    test("after a recovery scan finds it", async () => {
      // Fog view is not queried for the legacy change subaddress.
      const output = pay(2n, 1n);
      const wallet = await syncedPast(output);
      const record = recordOfTxOut(output.txOut, { globalIndex: 0n, blockIndex: 0n, timestamp: 0n });
      wallet.adopt({ records: [record], subaddresses: [], blockCount: 2n });
      await expectSpent(wallet);
    });

    test("after its missed block can be read", async () => {
      view.lose();
      const blocks = vi.spyOn(ledger.client, "blocks").mockResolvedValue([]);
      const wallet = await syncedPast(pay(2n));
      view.replace();
      await wallet.sync();
      blocks.mockRestore();
      await expectSpent(wallet);
    });

    test("after a failed key image query", async () => {
      const output = pay(2n);
      append([output]);
      const wallet = open();
      await wallet.sync();
      append([pay(1n)], [output.keyImage]);
      const check = vi.spyOn(ledger.client, "checkKeyImages").mockRejectedValue(new Error("offline"));
      await expect(wallet.sync()).rejects.toThrow("offline");
      check.mockRestore();
      await expectSpent(wallet);
    });
  });

  test("resumes after a failed call", async () => {
    append(Array.from({ length: 35 }, () => pay(1n)));
    let calls = 0;
    const queryView: EnclaveCall = async (request) => {
      if (++calls === 3) throw new Error("offline");
      return view.query(request);
    };
    const wallet = open({ queryView });
    await expect(wallet.sync()).rejects.toThrow("offline");
    expect(summarize(wallet.snapshot)).toEqual([0n, 0n]);
    expect(summarize(await wallet.sync())).toEqual([1n, 35n]);
  });

  test("does not treat a failed search key lookup as a missing record", async () => {
    append([pay(1n)]);
    const onProblem = vi.fn();
    let code: number = SEARCH_CODES.rateLimited;
    const queryView = altered((response) => ({
      ...response,
      results: response.results.map((result) => ({ ...result, code: code === 0 ? result.code : code })),
    }));
    const wallet = open({ queryView, onProblem });
    expect(summarize(await wallet.sync())).toEqual([0n, 0n]);
    expect(onProblem).toHaveBeenCalledWith(expect.objectContaining({ code: "BadAnswer" }));
    code = 0;
    expect(summarize(await wallet.sync())).toEqual([1n, 1n]);
  });

  test("reports a record that Fog has lost, and requests no blocks", async () => {
    const blocks = vi.spyOn(ledger.client, "blocks");
    append([pay(1n)]);
    const wallet = open({
      queryView: altered((response) => ({
        ...response,
        // The second record is gone.
        results: response.results.map((result, i) =>
          response.blockCount === 3n && i === 0 ? { ...result, code: SEARCH_CODES.notFound } : result,
        ),
      })),
    });
    expect(summarize(await wallet.sync())).toEqual([1n, 1n]);
    append([pay(2n)]);
    append([pay(4n)]);
    expect(summarize(await wallet.sync())).toEqual([3n, 5n]);
    expect(wallet.snapshot.recordGaps).toEqual([{ startBlock: 0n, endBlock: 3n }]);
    expect(blocks).not.toHaveBeenCalled();
  });

  test("retries a failed lookup that precedes a record", async () => {
    append([pay(1n), pay(2n)]);
    const queryView = altered((response) => ({
      ...response,
      results: response.results.map((one, i) => (i === 0 ? { ...one, code: SEARCH_CODES.rateLimited } : one)),
    }));
    const wallet = open({ queryView });
    expect(await wallet.sync()).toMatchObject({ blockCount: 0n, recordGaps: [] });
    expect(summarize(await open({ stored: wallet.store() }).sync())).toEqual([1n, 3n]);
  });

  test("does not request missed blocks again if a payment extends the search", async () => {
    view.lose();
    append([]);
    view.replace();
    const blocks = vi.spyOn(ledger.client, "blocks").mockResolvedValue([]);
    await open({ onPaid: vi.fn(() => false).mockReturnValueOnce(true) }).sync();
    expect(blocks).toHaveBeenCalledOnce();
  });

  test("finds earlier records of the change subaddress with state from release 0.3", async () => {
    const eFogHint = encryptFogHint(view.ingressPublicKey, account.subaddress(CHANGE_SUBADDRESS));
    append([pay(1n), { txOut: { ...pay(2n, 1n).txOut, eFogHint } }]);
    view.restart();
    append([]);
    const wallet = open();
    await wallet.sync();
    const { search, txOuts, ...rest } = decodeStoredAccount(account, wallet.store());
    const invocations = search.invocations.map((one) => ({ ...one, users: one.users.slice(0, 1) }));
    const released = {
      ...rest,
      txOuts: txOuts.slice(0, 1),
      search: { ...search, subaddresses: [0n], invocations },
    };
    const upgraded = open({ stored: encodeStoredAccount(account, released) });
    expect(summarize(upgraded.snapshot)).toEqual([2n, 1n]);
    expect(summarize(await upgraded.sync())).toEqual([2n, 3n]);
  });

  test.each([1, 2, 3])(
    "state from release 0.3 is incomplete until the same block, if it was paid in block %i",
    async (paidIn) => {
      const outputs = [0, 1, 2, 3, 4].map((index) => (index === paidIn ? [pay(1n).txOut] : []));
      for (const block of outputs) view.append(block);
      ledger.append([], []);
      const wallet = open();
      await wallet.sync();
      let stored = encodeStoredAccount(account, {
        ...decodeStoredAccount(account, wallet.store()),
        blockCount: undefined,
      });
      const incomplete: boolean[] = [];
      for (const block of outputs.slice(1)) {
        ledger.append(block, []);
        const upgraded = open({ stored });
        incomplete.push((await upgraded.sync()).isIncomplete);
        stored = upgraded.store();
      }
      expect(incomplete).toEqual([true, true, true, false]);
    },
  );

  test("does not report blocks whose search keys it cannot derive", async () => {
    append([pay(1n)]);
    const queryView = altered((response) => ({
      ...response,
      rngs: response.rngs.map((rng) =>
        rng.startBlock === 0n ? rng : { ...rng, egressKey: { ...rng.egressKey, version: 9 } },
      ),
    }));
    const wallet = open({ queryView });
    view.restart();
    append([pay(2n)]);
    expect(summarize(await wallet.sync())).toEqual([1n, 1n]);
    // A client that supports the version resumes from there.
    expect(summarize(await open({ stored: wallet.store() }).sync())).toEqual([1n, 1n]);
  });

  test("reads missed blocks in smaller batches if a response is too large", async () => {
    view.lose();
    for (let block = 0n; block < 5n; block++) append([pay(1n)]);
    view.replace();
    const blocks = vi.fn<LedgerClient["blocks"]>(async (ranges) => {
      const [{ startBlock, endBlock }] = ranges as [BlockRange];
      if (endBlock - startBlock > 2n) throw new ConnectError("too long", Code.ResourceExhausted);
      return ledger.client.blocks(ranges);
    });
    const checkKeyImages = (keyImages: readonly Uint8Array[]) => ledger.client.checkKeyImages(keyImages);
    expect(summarize(await open({ ledger: { blocks, checkKeyImages } }).sync())).toEqual([5n, 5n]);
  });

  test.each([
    { name: "skips the blocks before Fog existed", missed: [0n, 2n], read: [], total: 4n },
    {
      name: "reads such a range from the first RNG record on",
      missed: [0n, 3n],
      read: [[2n, 3n]],
      total: 4n,
    },
    {
      name: "reads the blocks of a key that was lost before its first RNG record",
      missed: [1n, 2n],
      read: [[1n, 2n]],
      total: 6n,
    },
  ])("$name", async ({ missed: [startBlock = 0n, endBlock = 0n], read, total }) => {
    append([]);
    view.lose();
    append([pay(2n)]);
    view.replace();
    append([pay(4n)]);
    const queryView = altered((response) => ({
      ...response,
      rngs: response.rngs.filter((rng) => rng.startBlock > 0n),
      missedBlocks: response.missedBlocks.map(() => ({ startBlock, endBlock })),
    }));
    const blocks = vi.spyOn(ledger.client, "blocks");
    expect(summarize(await open({ queryView }).sync())).toEqual([3n, total]);
    const ranges = blocks.mock.calls.flatMap(([some]) => some);
    expect(ranges.map((range) => [range.startBlock, range.endBlock])).toEqual(read);
  });

  describe.each([
    ["that records its provider", (stored: Uint8Array) => stored],
    ["from release 0.2", (stored: Uint8Array) => stored.subarray(0, -ADDED_FIELDS_LENGTH)],
  ])("with state %s", (_, convert) => {
    const fog = { reportUrl: "fog://first.example", reportId: "", authoritySpki: Uint8Array.of(1) };

    test.each([
      ["report URL", { reportUrl: "fog://second.example" }],
      ["report id", { reportId: "2" }],
      ["authority", { authoritySpki: Uint8Array.of(2) }],
    ])("keeps its outputs and finds new ones after the provider's %s changes", async (_, change) => {
      const [first, second] = [view, new MemoryView()];
      const appendToBoth = (output: { readonly txOut: TxOut }) => {
        append([output]);
        (view === first ? second : first).append([output.txOut]);
      };
      // The first provider ends an invocation whose id is still active at the second.
      first.restart();
      appendToBoth(pay(1n));
      view = second;
      appendToBoth(pay(2n));
      const before = open({ account: account.withFog(fog), queryView: first.query });
      before.searchFor(7n);
      expect(summarize(await before.sync())).toEqual([2n, 1n]);

      appendToBoth(pay(4n, 7n));
      const after = open({
        account: account.withFog({ ...fog, ...change }),
        stored: convert(before.store()),
      });
      expect(summarize(after.snapshot)).toEqual([2n, 1n]);
      expect(summarize(await after.sync())).toEqual([3n, 7n]);

      view = first;
      appendToBoth(pay(8n));
      const back = open({ account: account.withFog(fog), stored: convert(after.store()) });
      expect(summarize(await back.sync())).toEqual([4n, 15n]);
    });
  });

  test("does not repeat its search if the provider is unchanged", async () => {
    append([pay(1n)]);
    const wallet = open();
    await wallet.sync();
    view.queries.length = 0;
    await open({ stored: wallet.store() }).sync();
    expect(view.queries).toEqual([0]);
  });

  test("can be restored only by its owner", async () => {
    append([pay(1n)]);
    const wallet = open();
    await wallet.sync();
    const stored = wallet.store();
    expect(summarize(open({ stored }).snapshot)).toEqual([1n, 1n]);
    expect(summarize(open({ stored, account: account.withFog(undefined) }).snapshot)).toEqual([1n, 1n]);
    // Corrupt the cache of opened outputs, which state from earlier versions does not have at all.
    const last = -ADDED_FIELDS_LENGTH - 1;
    const damaged = stored.with(last, stored.at(last)! ^ 1);
    expect(open({ stored: damaged }).snapshot).toEqual(open({ stored }).snapshot);
    const rejection = expect.objectContaining({ code: "StoredState" });
    expect(() => open({ stored, account: stranger })).toThrow(rejection);
    expect(() => open({ stored: stored.subarray(0, -1) })).toThrow(rejection);
    expect(() => open({ stored: new Uint8Array([8, 2]) })).toThrow(rejection);
  });
});

test("stored amounts are encrypted with a fresh nonce, under a key that needs the view private key", async () => {
  append([pay(1n)]);
  const wallet = open();
  await wallet.sync();
  const codec = message<{ opened: Uint8Array }>("StoredAccount", { opened: f.bytes(5) });
  const key = hkdfSha512({
    salt: "mobilecoin-ts opened outputs",
    key: account.viewPrivateKey.toBytes(),
    length: 32,
  });
  using audit = new RandomnessAudit();
  for (const stored of [wallet.store(), wallet.store()]) {
    const { opened } = codec.decode(stored);
    const nonce = audit.claim("the nonce", 12, opened.slice(0, 12));
    expect(() => aesGcm.decrypt(key, nonce, new Uint8Array(0), opened.slice(12))).not.toThrow();
  }
});
