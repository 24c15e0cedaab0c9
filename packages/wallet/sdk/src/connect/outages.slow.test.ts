import { Code, ConnectError, createRouterTransport, type Interceptor } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { expect, onTestFinished, test, vi } from "vitest";
import { describeError } from "../failures/describe-error.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../testing/memory-server.ts";
import { MOB } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { connectNetwork } from "./connect-network.ts";

const FOG = ["fogView", "fogLedger"];
const NODES = ["consensusClient"];
const CORS =
  "fetch failed; if this device is online, the server may not allow cross-origin requests (CORS), which the public networks do not; relay the calls through `mobilecoin gateway` on this page's origin";

const silence = (reason = "socket hang up") =>
  new ConnectError(reason, Code.Unavailable, undefined, undefined, new Error(reason));

/** Opens a funded wallet whose calls to the services in `outage.down` fail with `outage.error`. */
async function open() {
  // Retries then have no pauses.
  const random = vi.spyOn(Math, "random").mockReturnValue(0);
  onTestFinished(() => random.mockRestore());
  const memory = await MemoryFogNetwork.create();
  const account = AccountKey.fromRootEntropy(
    new Uint8Array(32).fill(3),
    memory.reports.fogAt("insecure-fog://127.0.0.1:4"),
  );
  memory.fund(account.defaultSubaddress, Array<bigint>(12).fill(MOB));
  const server = await MemoryServer.start(memory);
  const outage: { down: readonly string[]; error: ConnectError } = { down: [], error: silence() };
  const network = connectNetwork(networkOf(memory, new Map([[1, server]])), {
    transport({ kind }) {
      if (kind === "fogReport") return memory.reports.transport;
      const failing: Interceptor = (next) => (request) =>
        outage.down.includes(kind) ? Promise.reject(outage.error) : next(request);
      return createRouterTransport(server.routes, { transport: { interceptors: [failing] } });
    },
  });
  const wallet = await openWallet({ account, network, store: memoryStore() });
  onTestFinished(() => wallet.close().finally(() => network.close()));
  return { network, wallet, outage };
}

const failureOf = (call: Promise<unknown>) =>
  call.then(
    () => expect.unreachable("the call succeeded"),
    (error: Error) => error,
  );

test.each([
  { down: FOG, code: "FogUnavailable" },
  { down: ["fogLedger"], code: "FogUnavailable" },
  { down: NODES, code: "NodeUnavailable" },
])("an outage of $down throws $code, and does not blame the connection", async ({ down, code }) => {
  const { wallet, outage } = await open();
  await wallet.sync();
  outage.down = down;
  const payee = { to: wallet.address, amount: MOB };
  for (const call of [() => wallet.maxSpendable(), () => wallet.quote(payee), () => wallet.pay(payee)]) {
    const error = await failureOf(call());
    expect(error).toMatchObject({ code, retryable: true, data: { taken: "no", uri: expect.any(String) } });
    expect(`${error.message} ${describeError(error)}`).not.toMatch(/connection/);
  }
});

test("blames the connection while both Fog and the nodes are silent", async () => {
  const { network, wallet, outage } = await open();
  outage.down = [...FOG, ...NODES];
  await failureOf(network.lastBlockInfo());
  const offline = await failureOf(wallet.sync());
  expect(offline.message).toMatch(/check the internet connection/);
  expect(describeError(offline)).toMatch(/Check your connection/);

  outage.down = FOG;
  await network.lastBlockInfo();
  expect(describeError(await failureOf(wallet.sync()))).not.toMatch(/connection/);
});

test("does not blame the connection if every server responds with an error", async () => {
  const { network, wallet, outage } = await open();
  outage.down = [...FOG, ...NODES];
  outage.error = new ConnectError("HTTP status 503", Code.Unavailable);
  await failureOf(network.lastBlockInfo());
  expect(describeError(await failureOf(wallet.sync()))).not.toMatch(/connection/);
});

test("suggests CORS only until some server has responded", async () => {
  const { network, wallet, outage } = await open();
  outage.down = [...FOG, ...NODES];
  outage.error = silence(CORS);
  expect((await failureOf(wallet.sync())).message).toMatch(/CORS/);
  outage.down = FOG;
  await network.lastBlockInfo();
  expect((await failureOf(wallet.sync())).message).toMatch(/fetch failed; retry later$/);
});
