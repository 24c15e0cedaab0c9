import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import {
  blockVersion,
  createTxOut,
  encryptFogHint,
  recordOfTxOut,
  SubaddressTable,
  txOutRecordCodec,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import { NO_TIMESTAMP } from "../key-image-messages.ts";
import { MemoryLedgerService, MemoryView } from "../testing/index.ts";
import { SEARCH_CODES, viewAnswerCodec } from "../view-messages.ts";
import type { FollowedBlock } from "./contents-verifier.ts";
import type { EnclaveCall } from "./enclave-call.ts";
import { FogAccount } from "./fog-account.ts";
import { LedgerClient } from "./ledger-client.ts";
import { decodeStoredAccount, encodeStoredAccount } from "./stored-account.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(5));
const recipient = account.defaultSubaddress;
const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(6)).defaultSubaddress;

/** The number of outputs in every block, so that public counters do not depend on the hits. */
const BLOCK_SIZE = 5;

/** Returns the key image of the output at this position in `storedWallet`. */
const keyImageAt = (position: number) => new Uint8Array(Uint32Array.of(position, 0, 0, 0, 0, 0, 0, 1).buffer);

/** Returns the state of a wallet with `size` unspent outputs. They are made up, because real ones are slow to create. */
function storedWallet(size: number): Uint8Array {
  const empty = new FogAccount({
    account,
    queryView: new MemoryView().query,
    ledger: new MemoryLedgerService().client,
  });
  const txOuts = Array.from({ length: size }, (_, position) => {
    const bytes = keyImageAt(position);
    const secrets = { blinding: Scalar.ZERO, sharedSecret: bytes, commitment: bytes, keyImage: bytes };
    return {
      record: { ...txOutRecordCodec.defaultValue(), publicKey: bytes, targetKey: bytes },
      opened: { ...secrets, value: 1n, tokenId: 0n, spendPublicKey: recipient.spendPublicKey },
      unspentBefore: 1n,
      spent: undefined,
    };
  });
  return encodeStoredAccount(account, { ...decodeStoredAccount(account, empty.store()), txOuts });
}

/** A wallet and its Fog services, with a log of what an observer sees of their messages. */
class ObservedFog {
  readonly view = new MemoryView();
  readonly ledger = new MemoryLedgerService();
  wallet: FogAccount;
  /** Whether Fog view reports its blocks without their records. */
  withholdsRecords = false;
  /** The service whose calls fail. */
  failing: string | undefined;
  #messages: string[] = [];
  #bytes = 0;
  #blockCount = 1n;

  constructor(stored?: Uint8Array) {
    this.wallet = this.open(stored);
    this.view.append([]);
    this.ledger.append([]);
  }

  open(stored?: Uint8Array): FogAccount {
    const checkKeyImages = this.#observed("ledger", this.ledger.services.checkKeyImages);
    const ledger = new LedgerClient({ ...this.ledger.services, checkKeyImages });
    return new FogAccount({
      account,
      queryView: this.#observed("view", async (request) => {
        const response = viewAnswerCodec.decode(await this.view.query(request));
        const hidden = this.withholdsRecords && { code: SEARCH_CODES.notFound };
        const results = response.results.map((result) => ({ ...result, ...hidden }));
        return viewAnswerCodec.encode({ ...response, results });
      }),
      ledger,
      ...(stored && { stored }),
    });
  }

  /** Returns a block's outputs, with one for each of these subaddress indices and the rest for another account. */
  outputs(hits: readonly bigint[]) {
    return Array.from({ length: BLOCK_SIZE }, (_, i) => {
      const to = hits[i] === undefined ? stranger : account.subaddress(hits[i]);
      const eFogHint = encryptFogHint(this.view.ingressPublicKey, to);
      const amount = { value: 1n, tokenId: 0n };
      return createTxOut({ blockVersion: blockVersion(4), amount, recipient: to, eFogHint }).txOut;
    });
  }

  append(hits: readonly bigint[], keyImages: readonly Uint8Array[] = []): FollowedBlock {
    const outputs = this.outputs(hits);
    this.view.append(outputs);
    this.ledger.append(outputs, keyImages);
    const index = this.#blockCount++;
    const firstTxOutIndex = (index - 1n) * BigInt(BLOCK_SIZE);
    return {
      index,
      firstTxOutIndex,
      outputs,
      keyImages,
      timestamp: NO_TIMESTAMP,
      spendTimestamp: NO_TIMESTAMP,
    };
  }

  /** Appends a block, and syncs with its contents. */
  follow(hits: readonly bigint[], keyImages?: readonly Uint8Array[]) {
    const block = this.append(hits, keyImages);
    return this.sync(block.index + 1n, [block]);
  }

  /** Syncs the wallet, and returns the messages and their total size. */
  async sync(announced?: bigint, contents?: readonly FollowedBlock[]) {
    this.#messages = [];
    this.#bytes = 0;
    await this.wallet.sync({ announced, contents });
    return { messages: this.#messages, bytes: this.#bytes };
  }

  #observed(service: string, call: EnclaveCall): EnclaveCall {
    return async (request, options) => {
      const { plaintext, aad = new Uint8Array(0) } = request;
      if (service === this.failing) throw new Error("unavailable");
      const response = await call(request, options);
      this.#messages.push(`${service} ${bytesToHex(aad)} ${plaintext.length}/${response.length}`);
      this.#bytes += aad.length + plaintext.length + response.length;
      return response;
    };
  }
}

type Sync = Awaited<ReturnType<ObservedFog["sync"]>>;

/** Returns the messages of a sync that finds these hits, and of the idle sync that follows it. */
async function syncsWith(fog: ObservedFog, hits: readonly bigint[]) {
  fog.append(hits);
  const syncs = [await fog.sync(), await fog.sync()];
  expect(fog.wallet.snapshot.txOuts.filter(({ blockIndex }) => blockIndex > 0n)).toHaveLength(hits.length);
  expect(syncs[1]!.bytes).toBeLessThan(2000);
  return syncs;
}

// 07 section 2.15, T1 and T2.
describe("an observer of whole syncs", () => {
  test.each([0, 1, 27, 32 + 1, 123, 512 + 1, 2000 + 1])(
    "cannot distinguish 0 hits from 1, or 2 from 5, in a wallet with %i outputs",
    async (size) => {
      const stored = storedWallet(size);
      const seen = (hits: number) => syncsWith(new ObservedFog(stored), new Array(hits).fill(0n));
      expect(await seen(1)).toEqual(await seen(0));
      expect(await seen(5)).toEqual(await seen(2));
    },
  );

  test("sees a wallet cross a class boundary, but not return, even if it is reopened", async () => {
    const stored = storedWallet(32);
    const [crossing, staying] = [new ObservedFog(stored), new ObservedFog(stored)];
    expect(await syncsWith(crossing, [0n])).not.toEqual(await syncsWith(staying, []));
    const seen = async (spends: number) => {
      const fog = new ObservedFog(storedWallet(33));
      fog.append(
        [],
        Array.from({ length: spends }, (_, position) => keyImageAt(position)),
      );
      const syncs = [await fog.sync(), await fog.sync()];
      expect(fog.wallet.snapshot.txOuts.filter(({ spent }) => spent !== undefined)).toHaveLength(spends);
      fog.wallet = fog.open(fog.wallet.store());
      fog.append([]);
      return [...syncs, await fog.sync()];
    };
    expect(await seen(16)).toEqual(await seen(0));
  });

  test("cannot count the subaddresses that were paid", async () => {
    const seen = (hits: readonly bigint[]) => {
      const fog = new ObservedFog();
      for (const index of [1n, 2n]) fog.wallet.searchFor(index);
      return syncsWith(fog, hits);
    };
    expect(await seen([0n, 1n, 2n])).toEqual(await seen([]));
    expect(await seen([0n, 0n, 1n, 1n, 2n])).toEqual(await seen([2n, 2n]));
  });

  test("cannot distinguish 0 hits from 1 if the search keys need several queries", async () => {
    const seen = (hits: readonly bigint[]) => {
      const fog = new ObservedFog();
      for (let index = 1n; index < 16n; index++) fog.wallet.searchFor(index);
      for (let invocations = 1; invocations < 16; invocations++) fog.view.restart();
      return syncsWith(fog, hits);
    };
    expect(await seen([15n])).toEqual(await seen([]));
  });

  test.each(["view", "ledger"] as const)(
    "cannot distinguish 0 hits from 1 while %s is ahead",
    async (first) => {
      const seen = async (hits: readonly bigint[]) => {
        const fog = new ObservedFog();
        await fog.sync();
        const blocks = [fog.outputs(hits), fog.outputs([])];
        const syncs = [];
        for (const service of first === "view" ? [fog.view, fog.ledger] : [fog.ledger, fog.view]) {
          for (const outputs of blocks) service.append(outputs);
          syncs.push(await fog.sync(), await fog.sync());
          expect(syncs.at(-1)!.bytes).toBeLessThan(2000);
        }
        expect(fog.wallet.snapshot).toMatchObject({ blockCount: 3n, txOuts: { length: hits.length } });
        return syncs;
      };
      expect(await seen([0n])).toEqual(await seen([]));
    },
  );

  test("cannot count the outputs that a recovery scan found", async () => {
    const seen = async (count: number) => {
      const fog = new ObservedFog();
      const outputs = fog.outputs(new Array(count).fill(0n));
      fog.view.append([]);
      fog.ledger.append(outputs);
      await fog.sync();
      const position = { globalIndex: 0n, blockIndex: 1n, timestamp: 0n };
      const records = outputs.slice(0, count).map((txOut) => recordOfTxOut(txOut, position));
      fog.wallet.adopt({ records, subaddresses: count > 0 ? [0n] : [], blockCount: 2n });
      const sync = await fog.sync();
      expect(fog.wallet.snapshot.txOuts).toHaveLength(count);
      return sync;
    };
    expect(await seen(5)).toEqual(await seen(0));
  });
});

describe("an observer of announced syncs", () => {
  /** Plays a scenario with and without a payment after a first sync, and returns the services that each sync queried. */
  async function compare(play: (fog: ObservedFog, hits: readonly bigint[]) => Promise<Sync[]>) {
    const seen = async (hits: readonly bigint[]) => {
      const fog = new ObservedFog(storedWallet(3));
      await fog.sync();
      const syncs = await play(fog, hits);
      const { txOuts } = fog.wallet.snapshot;
      expect(txOuts).toHaveLength(3 + hits.length);
      return { syncs, blockCount: fog.wallet.snapshot.blockCount };
    };
    const paid = await seen([0n]);
    expect(paid).toEqual(await seen([]));
    const services = paid.syncs.map(({ messages }) =>
      messages.map((message) => message.split(" ")[0]).sort(),
    );
    return { services, blockCount: paid.blockCount };
  }

  test("sees one query to each service for one block", async () => {
    const seen = await compare(async (fog, hits) => {
      fog.append(hits);
      return [await fog.sync(2n)];
    });
    expect(seen).toEqual({ services: [["ledger", "view"]], blockCount: 2n });
  });

  test.each([
    ["both were announced", 3n, ["ledger", "view"]],
    ["the second one's announcement was missed", 2n, ["ledger", "ledger", "view", "view"]],
  ])("cannot distinguish 0 hits from 1 in two blocks if %s", async (_, announced, services) => {
    const seen = await compare(async (fog, hits) => {
      fog.append(hits);
      fog.append([]);
      return [await fog.sync(announced)];
    });
    expect(seen).toEqual({ services: [services], blockCount: 3n });
  });

  test.each(["view", "ledger"] as const)(
    "cannot distinguish them while only %s has the block",
    async (first) => {
      const seen = await compare(async (fog, hits) => {
        const outputs = fog.outputs(hits);
        fog[first].append(outputs);
        const early = await fog.sync(2n);
        expect(fog.wallet.snapshot.blockCount).toBe(1n);
        fog[first === "view" ? "ledger" : "view"].append(outputs);
        return [early, await fog.sync(2n)];
      });
      expect(seen.blockCount).toBe(2n);
    },
  );

  test.each([2n, 1000n])(
    "cannot distinguish them after a false announcement of %i blocks",
    async (announced) => {
      const seen = await compare(async (fog, hits) => {
        const early = await fog.sync(announced);
        expect(fog.wallet.snapshot.heights).toEqual({ view: 1n, ledger: 1n });
        fog.append(hits);
        return [early, await fog.sync()];
      });
      expect(seen.blockCount).toBe(2n);
    },
  );

  test.each(["view", "ledger"] as const)("cannot distinguish them after %s has failed", async (service) => {
    const seen = await compare(async (fog, hits) => {
      fog.append(hits);
      fog.failing = service;
      await expect(fog.sync(2n)).rejects.toThrow("unavailable");
      expect(fog.wallet.snapshot.blockCount).toBe(1n);
      fog.failing = undefined;
      return [await fog.sync()];
    });
    expect(seen.blockCount).toBe(2n);
  });

  test("cannot distinguish them in the first block of a new egress key", async () => {
    const seen = await compare(async (fog, hits) => {
      fog.view.restart();
      fog.append(hits);
      return [await fog.sync(2n)];
    });
    expect(seen).toEqual({ services: [["ledger", "view", "view"]], blockCount: 2n });
  });

  test("cannot distinguish them in a block that a lost ingress key has missed", async () => {
    const seen = await compare(async (fog, hits) => {
      fog.view.lose();
      fog.append(hits);
      fog.view.replace();
      return [await fog.sync(2n)];
    });
    expect(seen.blockCount).toBe(2n);
  });

  test("cannot distinguish them by delaying a block's records", async () => {
    const seen = await compare(async (fog, hits) => {
      fog.append(hits);
      fog.withholdsRecords = true;
      const syncs = [await fog.sync(2n)];
      fog.withholdsRecords = false;
      fog.append([]);
      syncs.push(await fog.sync(3n), await fog.sync());
      // The late output may have been spent in the second block, so it is not counted yet.
      expect(fog.wallet.snapshot).toMatchObject({ blockCount: 3n, txOuts: { length: 3 } });
      fog.append([]);
      return [...syncs, await fog.sync(4n)];
    });
    expect(seen.blockCount).toBe(4n);
  });
});

// T12.
describe("a wallet that follows blocks", () => {
  /** Returns a wallet that has followed the blocks up to `blockCount`, and all messages since its first sync. */
  async function followUpTo(blockCount: number, hitsIn: (index: number) => bigint[], stored?: Uint8Array) {
    const fog = new ObservedFog(stored);
    await fog.sync();
    const messages: string[] = [];
    for (let index = 1; index < blockCount; index++)
      messages.push(...(await fog.follow(hitsIn(index))).messages);
    return { fog, messages };
  }
  const listServices = (messages: readonly string[]) => messages.map((one) => one.split(" ")[0]).sort();

  test("sends no request until the count reaches a multiple of 32, whatever the wallet's size", async () => {
    const { fog, messages } = await followUpTo(31, () => [0n], storedWallet(500));
    expect(messages).toEqual([]);
    expect([fog.wallet.snapshot.blockCount, fog.wallet.snapshot.txOuts.length]).toEqual([31n, 530]);
    const catchUp = await fog.follow([]);
    expect(listServices(catchUp.messages)).toEqual(["ledger", "view"]);
    expect(catchUp.messages).toEqual((await followUpTo(32, () => [])).messages);
    expect([fog.wallet.snapshot.blockCount, fog.wallet.snapshot.txOuts.length]).toEqual([32n, 530]);
    expect((await fog.follow([])).messages).toEqual([]);
  });

  test.for<[string, (fog: ObservedFog) => Promise<Sync>]>([
    ["an idle sync", (fog) => fog.sync()],
    ["a block without contents", (fog) => fog.sync(fog.append([]).index + 1n)],
    [
      "a restart",
      async (fog) => {
        fog.wallet = fog.open(fog.wallet.store());
        expect(fog.wallet.snapshot.blockCount).toBe(12n);
        fog.append([]);
        return fog.sync();
      },
    ],
    [
      "a new subaddress",
      (fog) => {
        fog.wallet.searchFor(7n);
        return fog.sync();
      },
    ],
  ])("does not reveal a payment in every block through %s", async ([, interrupt]) => {
    const paid = await followUpTo(12, () => [0n]);
    const unpaid = await followUpTo(12, () => []);
    expect(await interrupt(paid.fog)).toEqual(await interrupt(unpaid.fog));
    expect(paid.fog.wallet.snapshot.txOuts).toHaveLength(11);
  });

  test("does not catch up in an idle sync", async () => {
    const { fog } = await followUpTo(5, () => [0n]);
    const [first, second] = [await fog.sync(), await fog.sync()];
    for (const { messages } of [first, second]) expect(listServices(messages)).toEqual(["ledger", "view"]);
    const findView = ({ messages }: typeof first) => messages.find((message) => message.startsWith("view"));
    expect([findView(first), second.bytes < 500]).toEqual([findView(second), true]);
  });

  test("has the snapshot of a wallet that queries, also after a restart in any block", async () => {
    const { fog } = await followUpTo(28, () => []);
    const querying = fog.open();
    for (let index = 28; index < 36; index++) {
      const unspent = fog.wallet.snapshot.txOuts.filter(({ spent }) => spent === undefined);
      await fog.follow(
        [0n, 0n],
        unspent.slice(-1).map(({ keyImage }) => keyImage),
      );
      const { blockCount, txOuts } = await querying.sync();
      const restarted = fog.open(fog.wallet.store());
      for (const snapshot of [fog.wallet.snapshot, restarted.snapshot, await restarted.sync()])
        expect(snapshot).toMatchObject({ blockCount, txOuts });
    }
  });

  test("keeps an output that Fog view never reports", async () => {
    const { fog } = await followUpTo(31, (index) => (index === 3 ? [1n] : []));
    await fog.follow([]);
    expect(fog.wallet.snapshot.txOuts).toHaveLength(1);
    expect((await fog.open().sync()).txOuts).toHaveLength(0);
  });

  test.for<[string, (fog: ObservedFog) => Promise<Sync>]>([
    ["catch-up", (fog) => fog.follow([])],
    ["idle sync", (fog) => fog.sync()],
  ])("counts a late record once the next %s has checked its key image", async ([, check]) => {
    const fog = new ObservedFog();
    await fog.sync();
    fog.withholdsRecords = true;
    fog.append([0n]);
    await fog.sync();
    fog.withholdsRecords = false;
    for (let index = 2; index < 63; index++) await fog.follow([]);
    expect([fog.wallet.snapshot.blockCount, fog.wallet.snapshot.txOuts.length]).toEqual([63n, 0]);
    await check(fog);
    expect(fog.wallet.snapshot.txOuts).toHaveLength(1);
  });

  test("queries if the contents leave a gap, or if its spends are unchecked", async () => {
    const { fog } = await followUpTo(3, () => []);
    fog.append([0n]);
    expect((await fog.follow([0n])).messages).not.toEqual([]);
    expect([fog.wallet.snapshot.blockCount, fog.wallet.snapshot.txOuts.length]).toEqual([5n, 2]);

    fog.wallet = fog.open(fog.wallet.store());
    expect((await fog.follow([])).messages).not.toEqual([]);
  });

  test("follows several blocks at once, including a spend of their own output and of another account's", async () => {
    const { fog } = await followUpTo(3, () => []);
    const first = fog.append([0n, 0n]);
    const { txOuts } = await fog.open().sync();
    const second = fog.append([], [keyImageAt(1), txOuts[0]!.keyImage]);
    expect((await fog.sync(5n, [first, second])).messages).toEqual([]);
    expect(fog.wallet.snapshot.txOuts.map(({ spent }) => spent?.blockIndex)).toEqual([4n, undefined]);

    const third = fog.append([]);
    fog.append([0n]);
    await fog.sync(8n, [third, fog.append([])]);
    expect([fog.wallet.snapshot.blockCount, fog.wallet.snapshot.txOuts.length]).toEqual([8n, 3]);
  });

  test("searches all earlier blocks for a new subaddress, instead of following", async () => {
    const fog = new ObservedFog();
    fog.append([7n]);
    await fog.sync();
    await fog.follow([7n]);
    fog.wallet.searchFor(7n);
    await fog.follow([]);
    expect(fog.wallet.snapshot).toMatchObject({ blockCount: 4n, isIncomplete: false, txOuts: { length: 2 } });
  });

  test("checks the spends of outputs whose subaddress has become known, instead of following", async () => {
    const subaddresses = SubaddressTable.ofAccount(account.viewAccountKey(), [0n]);
    const { fog } = await followUpTo(1, () => []);
    fog.wallet = new FogAccount({
      account,
      subaddresses,
      queryView: fog.view.query,
      ledger: fog.ledger.client,
    });
    await fog.sync();
    await fog.follow([7n]);
    await fog.follow([]);
    subaddresses.add(account.subaddress(7n).spendPublicKey, 7n);
    await fog.follow([]);
    expect(fog.wallet.snapshot).toMatchObject({ blockCount: 4n, isIncomplete: false, txOuts: { length: 1 } });
  });

  test("does not take an output for unspent because later blocks do not spend it", async () => {
    const { fog } = await followUpTo(1, () => []);
    fog.append([0n]);
    const { txOuts } = await fog.open().sync();
    fog.append([], [txOuts[0]!.keyImage]);
    fog.withholdsRecords = true;
    await fog.sync();
    fog.withholdsRecords = false;
    for (let index = 3; index < 34; index++) await fog.follow([]);
    expect(fog.open(fog.wallet.store()).snapshot.txOuts).toEqual([]);
    expect(fog.wallet.snapshot.txOuts).toEqual([]);
  });

  test("gets at most 64 blocks ahead of Fog view", async () => {
    const { fog } = await followUpTo(1, () => []);
    fog.view.lose();
    for (let index = 1; index < 70; index++) await fog.follow([]);
    expect(fog.wallet.snapshot.blockCount).toBe(65n);
  });

  test("counts an output once if Fog view later reports its block as missed", async () => {
    const { fog } = await followUpTo(30, () => []);
    fog.view.lose();
    await fog.follow([0n]);
    fog.view.replace();
    await fog.follow([0n]);
    expect([fog.wallet.snapshot.blockCount, fog.wallet.snapshot.txOuts.length]).toEqual([32n, 2]);
  });

  test.for(["view", "ledger"])("loses no block if Fog %s fails in a catch-up", async (service) => {
    const { fog } = await followUpTo(31, () => []);
    fog.failing = service;
    await expect(fog.follow([0n])).rejects.toThrow("unavailable");
    expect(fog.wallet.snapshot.blockCount).toBe(31n);
    fog.failing = undefined;
    await fog.follow([0n]);
    expect([fog.wallet.snapshot.blockCount, fog.wallet.snapshot.txOuts.length]).toEqual([33n, 2]);
  });
});

test("no Fog request contains an account key", async () => {
  const fog = new ObservedFog();
  fog.append([0n, 0n]);
  const { view, ledger } = fog;
  const requests: string[] = [];
  const queryView: EnclaveCall = (request, options) => {
    requests.push(bytesToHex(request.plaintext), bytesToHex(request.aad ?? new Uint8Array(0)));
    return view.query(request, options);
  };
  await new FogAccount({ account, queryView, ledger: ledger.client }).sync();
  const secrets: readonly Scalar[] = [
    account.viewPrivateKey,
    account.spendPrivateKey,
    account.subaddressViewPrivateKey(0n),
    account.subaddressSpendPrivateKey(0n),
  ];
  const keys = [
    recipient.viewPublicKey,
    recipient.spendPublicKey,
    ...secrets.map((secret) => secret.toBytes()),
  ];
  expect(requests.length).toBeGreaterThan(2);
  expect(keys.map(bytesToHex).filter((key) => requests.some((text) => text.includes(key)))).toEqual([]);
});
