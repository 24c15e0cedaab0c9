import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import {
  generateMnemonic,
  memoryStore,
  type Network,
  type OpenWalletOptions,
  openChat,
  openWallet,
} from "@mobilecoin-ts/client";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Devnet } from "@mobilecoin-ts/devnet";
import { TestNetwork } from "@mobilecoin-ts/devnet/testing";
import { connectNetwork } from "@mobilecoin-ts/sdk";
import { txOutCodec } from "@mobilecoin-ts/transaction";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { LiveBlocks } from "../../../packages/devnet/src/fog/live-blocks.ts";
import { DOMAIN, MOB, ROOM } from "./messenger.ts";

const PATIENTLY = { interval: 100, timeout: 60_000 };
const parts = new AsyncDisposableStack();
let devnet: Devnet;
let kit: TestNetwork;
let network: Network;

beforeAll(async () => {
  const directory = mkdtempSync(join(tmpdir(), "verified-wallet-"));
  parts.defer(() => rmSync(directory, { recursive: true }));
  devnet = await Devnet.start(directory, { topology: "single", fog: true, anyPorts: true });
  parts.defer(() => devnet.close());
  kit = await TestNetwork.connect(directory, async () => {});
  network = kit.network;
}, 120_000);
afterAll(() => parts.disposeAsync());

/** Makes Fog ingest index an output in place of the next block's first one. */
async function inventOutput(txOut: Uint8Array): Promise<void> {
  // This fault holds the ingest server's source of blocks, and no other.
  const hold = vi.spyOn(LiveBlocks.prototype, "hold");
  await kit.fail("view-behind");
  const source = hold.mock.contexts[0];
  if (!(source instanceof LiveBlocks)) throw new Error("the ingest server's source of blocks was not held");
  const index: bigint = devnet.store.blockCount();
  const read = source.blocks.bind(source);
  source.blocks = async (...request) => {
    const response = await read(...request);
    const blocks = response.blocks.map((one) =>
      one?.block.index === index ? { ...one, txOuts: one.txOuts.with(0, txOut) } : one,
    );
    return { ...response, blocks };
  };
  await kit.heal();
  await kit.nextBlock();
}

test("a store that Fog deceived keeps only its real payment, under the same id, and can spend it", async () => {
  const messages: { id: string; author: string; text: string }[] = [];
  async function open(user: string, options: Omit<OpenWalletOptions, "network">) {
    const wallet = await openWallet({ network, ...options });
    const chat = openChat(wallet, { domain: DOMAIN, user, send() {} });
    const close = () => chat.close().then(() => wallet.close());
    onTestFinished(close);
    messages.push({ id: String(messages.length), author: user, text: await chat.addressMessage() });
    const read = () => wallet.sync().then(() => chat.read(ROOM, messages));
    return { wallet, close, listReceived: async () => (await read()).received };
  }
  const options = { account: generateMnemonic(), store: memoryStore() };
  const ann = await open("ann", { account: generateMnemonic(), store: memoryStore() });
  const first = await open("bot", { ...options, verifyBlocks: false });
  await kit.fund(ann.wallet.address, "600 MOB");
  const to = first.wallet.address;
  await (await ann.wallet.pay({ to, amount: "1 MOB" })).confirmed();
  const unsent = await ann.wallet.prepare({ to, amount: "500 MOB" });
  const { publicKey } = unsent.transactionOutputs.find(({ role }) => role === "payee")!;
  const built = await ann.wallet.transaction(unsent.id);
  if (built === undefined || !("tx" in built)) throw new Error("expected a signed transaction");
  // An open wallet would follow the real block, and query Fog view for it only later.
  await first.close();
  await inventOutput(
    txOutCodec.encode(built.tx.prefix.outputs.find((one) => equalBytes(one.publicKey, publicKey))!),
  );
  const trusting = await open("bot", { ...options, verifyBlocks: false });
  await expect.poll(trusting.listReceived, PATIENTLY).toHaveLength(2);
  const [real, invented] = await trusting.listReceived();
  expect(invented?.amount.value).toBe(500n * MOB);
  await trusting.close();
  await expect(ann.listReceived()).rejects.toThrow("pass `verifyBlocks: true`");

  // The first block is too late, so the wallet must find the earlier payment by itself.
  const firstBlock = devnet.store.blockCount();
  for (const store of [options.store, memoryStore()]) {
    const bot = await open("bot", { ...options, store, firstBlock, verifyBlocks: true });
    expect(bot.wallet.snapshot.amounts().total.value).toBe(0n);
    await expect.poll(async () => (await bot.wallet.sync()).blockCount, PATIENTLY).toBe(firstBlock);
    expect(await bot.listReceived()).toEqual([{ ...real, time: expect.any(BigInt) }]);
    await bot.close();
  }

  const log = vi.fn();
  const bot = await open("bot", { ...options, log, verifyBlocks: true });
  expect(bot.wallet.snapshot.amounts().total.value).toBe(MOB);
  await (await bot.wallet.pay({ to: ann.wallet.address, amount: "0.5 MOB" })).confirmed();
  for (const service of ["consensus", "archive"])
    expect(log).toHaveBeenCalledWith(expect.objectContaining({ service, result: "ok" }));
  await bot.close();
  await expect.poll(() => bot.wallet.sync().catch(() => "disconnected"), PATIENTLY).toBe("disconnected");
}, 180_000);

test("a wallet whose archives lack the blocks or are down fails instead of using Fog, and logs why", async () => {
  const down = createServer((_, response) => response.writeHead(503).end()).listen(0, "127.0.0.1");
  onTestFinished(() => void down.close());
  await once(down, "listening");
  const address = down.address();
  if (typeof address !== "object" || address === null) throw new Error("the server has no port");
  const archives = [`${network.archives?.[0]}missing/`, `http://127.0.0.1:${address.port}/`];
  const log = vi.fn();
  const options = { account: generateMnemonic(), store: memoryStore(), verifyBlocks: true, log };
  await using wallet = await openWallet({ ...options, network: { ...network, archives } });
  await expect(wallet.sync()).rejects.toMatchObject({ code: "NodeUnavailable" });
  for (const result of ["NotFound", "Unavailable"])
    expect(log).toHaveBeenCalledWith(expect.objectContaining({ service: "archive", method: "GET", result }));
});

test("closing a wallet during a sync does not blame the archive", async () => {
  const archives = network.archives?.map((url) => `${url}missing/`) ?? [];
  const requested = Promise.withResolvers<void>();
  const wallet = await openWallet({
    account: generateMnemonic(),
    network: { ...network, archives },
    verifyBlocks: true,
    log: (entry) => void (entry.type === "request" && entry.service === "archive" && requested.resolve()),
  });
  const failure = expect(wallet.sync()).rejects.toMatchObject({ code: "ServiceUnavailable" });
  await requested.promise;
  await wallet.close();
  await failure;
});

test("a wallet that cannot verify blocks does not open", async () => {
  const options = { account: AccountKey.random(), store: memoryStore(), verifyBlocks: true };
  await using connection = connectNetwork(network);
  const nodes = [...network.consensus, ...network.consensus];
  for (const [given, remedy] of [
    [{ ...network, archives: [] }, "archives: [url]"],
    [{ ...network, fogLedger: [] }, "lists no Fog ledger server"],
    [{ ...network, quorum: { nodes, threshold: 2 } }, "list each node only once"],
    [connection, "pass the network's description"],
  ] as const)
    await expect(openWallet({ ...options, network: given })).rejects.toThrow(remedy);
});
