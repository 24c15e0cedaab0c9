import { createRouterTransport, type Transport } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { INTERNALS } from "../../internals-key.ts";
import { memoryStore } from "../../store/memory-store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../testing/memory-server.ts";
import { MOB } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

test.each([
  { name: "the first handshake", losesSession: false },
  { name: "the handshake after a lost session", losesSession: true },
])("a payment that another process stops during $name is not sent", async ({ losesSession }) => {
  const memory = await MemoryFogNetwork.create();
  const server = await MemoryServer.start(memory);
  const account = AccountKey.random(undefined, memory.reports.fogAt("insecure-fog://127.0.0.1:4"));
  memory.fund(account.defaultSubaddress, Array<bigint>(12).fill(MOB));
  const store = memoryStore();
  await using other = await openWallet({ account, store, network: memory.fog });

  let isArmed = !losesSession;
  const transport = ({ kind }: { kind: string }): Transport => {
    const real = kind === "fogReport" ? memory.reports.transport : createRouterTransport(server.routes);
    return {
      ...real,
      async unary(method, ...call) {
        if (method.parent.name === "AttestedApi" && isArmed) await other[INTERNALS].stop("rent");
        if (method.name === "ClientTxPropose" && !isArmed) await server.restart();
        isArmed ||= method.name === "ClientTxPropose";
        return real.unary(method, ...call);
      },
    };
  };
  const network = networkOf(memory, new Map([[1, server]]));
  await using wallet = await openWallet({
    account,
    store,
    network,
    connect: { transport, detectReverts: false },
  });
  await wallet.prepare({ to: account.defaultSubaddress, amount: 5n }, { idempotencyKey: "rent" });
  await expect(wallet.submit("rent")).rejects.toMatchObject({ data: { isCancelRequested: true } });
  expect(server.calls.filter((name) => name === "ClientTxPropose")).toHaveLength(losesSession ? 1 : 0);
  expect(memory.proposed).toEqual([]);
});
