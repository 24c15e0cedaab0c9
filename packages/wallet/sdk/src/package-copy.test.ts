import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import { describe, expect, test } from "vitest";
import { connectNetwork } from "./connect/connect-network.ts";
import { testnet } from "./network/testnet.ts";
import { localSigner } from "./signing/transaction-signer.ts";
import { memoryStore } from "./store/memory-store.ts";
import { MemoryLedger } from "./testing/memory-ledger.ts";
import { MOB } from "./testing/people.ts";
import { openWallet } from "./wallet/open-wallet.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(1));
const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(2));

/** Returns a proxy that binds every function to the target, as tracing code does, and logs its name. */
function trace<T extends object>(target: T, methods: PropertyKey[] = []): T {
  return new Proxy(target, {
    get(_, name) {
      const value: unknown = Reflect.get(target, name);
      if (typeof value !== "function") return value;
      methods.push(name);
      return value.bind(target);
    },
  });
}

describe("a proxy that binds methods", () => {
  test("can wrap a connection", async () => {
    const call = () => Promise.reject(new Error("opening a wallet must not use the network"));
    await using connection = connectNetwork(testnet, { transport: () => ({ unary: call, stream: call }) });
    expect(() =>
      Reflect.ownKeys(connection).map((name) => Reflect.get(trace(connection), name)),
    ).not.toThrow();
    const methods: PropertyKey[] = [];
    await using wallet = await openWallet({
      account: generateMnemonic(),
      network: trace(connection, methods),
      store: memoryStore(),
    });
    expect(wallet.snapshot.balance().total).toBe(0n);
    expect(methods).toContain("openAccount");
  });

  test("can wrap a signer", async () => {
    const network = new MemoryLedger();
    network.fund(stranger.defaultSubaddress, Array<bigint>(20).fill(MOB));
    network.fund(account.defaultSubaddress, [2n * MOB]);
    const methods: PropertyKey[] = [];
    await using wallet = await openWallet({
      account,
      network,
      signer: trace(localSigner(account, systemRandom), methods),
    });
    await (await wallet.pay({ to: stranger.defaultSubaddress, amount: MOB })).confirmed();
    expect(methods).toContain("sign");
  });

  test("does not hide that an object belongs to another copy of the SDK", async () => {
    const foreign = Object.defineProperty(new MemoryLedger(), Symbol.for("mobilecoin-ts.keyClass"), {
      value: class {},
    });
    for (const network of [foreign, trace(foreign)])
      await expect(openWallet({ account, network })).rejects.toThrow("`network` was created by another copy");
  });
});
