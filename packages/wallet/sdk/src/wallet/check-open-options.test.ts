import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { describe, expect, expectTypeOf, onTestFinished, test } from "vitest";
import { connectNetwork } from "../connect/connect-network.ts";
import { testnet } from "../network/testnet.ts";
import { SimulatedPhone } from "../react-native/testing/simulated-phone.ts";
import { parseViewKeys } from "../signing/view-keys.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { MemoryServer, networkOf } from "../testing/memory-server.ts";
import { openWallet as openInWorker } from "../worker/open-wallet.ts";
import type { PageWalletOptions } from "../worker/page-wallet.ts";
import { type OwnOptions, serveWallets } from "../worker/serve-wallets.ts";
import type { SHARED_OPEN_OPTIONS } from "./check-open-options.ts";
import { openWallet } from "./open-wallet.ts";

const account = generateMnemonic();
const entropy = new Uint8Array(32);
const STORE_REQUIRED = /`store` is required outside a devnet.*memoryStore\(\)/;

const unreachable = () => Promise.reject(new Error("opening a wallet must not use the network"));
const connect = { transport: () => ({ unary: unreachable, stream: unreachable }) };

/** Opens and closes a wallet with options that the type checker would reject. */
async function open(
  options: object,
  opener: (options: never) => Promise<unknown> = openWallet,
): Promise<void> {
  const wallet: AsyncDisposable = await Reflect.apply(opener, undefined, [{ account, ...options }]);
  await wallet[Symbol.asyncDispose]();
}

function startWorker(own: OwnOptions): MessagePort {
  const { port1, port2 } = new MessageChannel();
  onTestFinished(() => port1.close());
  serveWallets(own, port2);
  port2.start();
  return port1;
}

/** Returns a connection that does not declare itself a test ledger. */
const createCustomLedger = () => Object.defineProperty(new MemoryLedger(), "isDevnet", { value: undefined });

describe("the store", () => {
  test("is required for a public network, its connection and a custom connection", async () => {
    await using connection = connectNetwork(testnet, connect);
    for (const options of [
      { network: testnet, connect },
      { network: connection },
      { network: createCustomLedger() },
    ]) {
      for (const store of [undefined, null])
        await expect(open({ ...options, store })).rejects.toThrow(STORE_REQUIRED);
      await open({ ...options, store: memoryStore() });
    }
  });

  test("is optional on a devnet and a test ledger, but not on another network with simulated enclaves", async () => {
    const memory = await MemoryFogNetwork.create();
    const other = networkOf(memory, new Map([[1, await MemoryServer.start(memory)]]));
    const devnet = { ...other, consensus: ["insecure-mc://localhost:1/"] };
    await using connection = connectNetwork(devnet, connect);
    await open({ network: devnet, connect });
    for (const network of [connection, memory, memory.fog]) await open({ network });
    await expect(open({ network: other, connect })).rejects.toThrow(STORE_REQUIRED);
  });

  test("is required in a worker, unless the worker supplies one", async () => {
    const openIn = (own: OwnOptions) => open({ network: testnet, worker: startWorker(own) }, openInWorker);
    await expect(openIn({ connect })).rejects.toThrow(STORE_REQUIRED);
    await openIn({ connect, store: memoryStore() });
    await openIn({ network: new MemoryLedger() });
  });

  test("can be the page's own, from which a worker's wallet reopens", async () => {
    const network = createCustomLedger();
    const options = { account, network: testnet, worker: startWorker({ network }), store: memoryStore() };
    const first = await openInWorker(options);
    await first.trackSubaddresses(1042n);
    network.fund(await first.addressAt(1042n), [25n]);
    await first.sync();
    await first.close();

    await using second = await openInWorker(options);
    expect(second.snapshot.balance().total).toBe(25n);
  });

  test("is required on a phone", async () => {
    const phone = new SimulatedPhone(createCustomLedger());
    await expect(phone.open({ account })).rejects.toThrow(STORE_REQUIRED);
    await (await phone.open({ account, store: memoryStore() })).close();
  });
});

describe("the options", () => {
  const network = new MemoryLedger();

  expectTypeOf<keyof typeof SHARED_OPEN_OPTIONS | "worker">().toEqualTypeOf<keyof PageWalletOptions>();

  test.each([
    [{ storageDir: "./wallet" }, /unknown field `storageDir`.*store/],
    [{ readsAnew: true }, /unknown field `readsAnew`.*rescan/],
    [{ account: { entropy }, accountIndex: 1 }, /unknown field `accountIndex` in the options/],
    [
      { account: { entropy, account_index: 1 } },
      /`account_index` in `account`; pass only \{ entropy, accountIndex \}/,
    ],
    [{ account: { mnemonic: account, passphrase: "25th word" } }, /unknown field `passphrase`/],
    [{ account: { mnemonic: account, entropy } }, /unknown field `entropy`/],
    [{ account: { rootEntropy: entropy, accountIndex: 1 } }, /unknown field `accountIndex`/],
    [{ account: { entropy, accountIndex: "1" } }, /`accountIndex` to be a number, got a string/],
    [{ account: { phrase: account } }, /an object such as \{ mnemonic, accountIndex \}/],
    [{ account: undefined }, /`account` to be a recovery phrase.* got undefined/],
    [{ account: Promise.resolve("phrase") }, /needs `await`/],
    [{ network: "testnet" }, /the imported `mainnet` or `testnet`/],
    [{ network: Promise.resolve(testnet) }, /`network` .* needs `await`/],
    [{ store: "./wallet" }, /fileStore\(directory\).* got a string/],
    [{ store: memoryStore }, /got a function/],
    [{ signer: Promise.resolve({}) }, /`signer` .* needs `await`/],
    [{ subaddresses: 7n }, /`subaddresses` to be a list/],
    [{ subaddresses: [7] }, /a subaddress/],
    [{ rescan: "false" }, /`rescan` to be true or false/],
    [{ firstBlock: 5 }, /`firstBlock` to be a bigint/],
    [{ log: "debug" }, /a function such as console.log/],
    [{ connect: { proxyUrl: "socks5://127.0.0.1:9050" } }, /unknown field `proxyUrl` in `connect`/],
    [{ connect: { credentials: { username: "ann" } } }, /`credentials` to be a function/],
    [{ connect: { compareNodes: true } }, /existing connection/],
  ])("reject mistake %#", async (options, message) => {
    const opening = open({ network, ...options });
    await expect(opening).rejects.toThrow(message);
    await expect(opening).rejects.toBeInstanceOf(TypeError);
  });

  test("can be undefined or null, and can hold parsed view keys", async () => {
    const unset = { store: null, connect: null, gapLimit: null, storageDir: undefined, log: false };
    await open({ network, ...unset, account: { mnemonic: undefined, entropy, accountIndex: 2 } });

    await using wallet = await openWallet({ network, account: AccountKey.random() });
    await using watcher = await openWallet({ network, account: parseViewKeys(wallet.viewKeysFile()) });
    expect(watcher.address).toEqual(wallet.address);
  });

  test("of a worker's and a phone's wallet are checked in the page", async () => {
    const inWorker = (options: object) => open({ network: testnet, ...options }, openInWorker);
    await expect(inWorker({ network: "testnet" })).rejects.toThrow("a devnet's URL");
    await expect(inWorker({ store: {} })).rejects.toThrow("a database's name or a store");
    await expect(inWorker({ database: "wallet", worker: startWorker({ network }) })).rejects.toThrow(
      "`database`",
    );

    const phone = new SimulatedPhone(network);
    const onPhone = (options: object) => open(options, (given) => phone.open(given));
    await expect(onPhone({ account: Promise.resolve("") })).rejects.toThrow("needs `await`");
    await expect(onPhone({ accountIndex: 1 })).rejects.toThrow("unknown field `accountIndex`");
    await using wallet = await phone.open({ account });
    await expect(Reflect.apply(wallet.events, wallet, [{ interval: 1 }]).next()).rejects.toThrow(
      "`interval`",
    );
  });
});
