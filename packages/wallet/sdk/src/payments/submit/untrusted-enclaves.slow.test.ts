import { Code, ConnectError, createRouterTransport } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { beforeEach, expect, test, vi } from "vitest";
import { connectNetwork } from "../../connect/connect-network.ts";
import { SdkError } from "../../error.ts";
import { describeError } from "../../failures/describe-error.ts";
import { INTERNALS } from "../../internals-key.ts";
import { memoryStore } from "../../store/memory-store.ts";
import type { Store } from "../../store/store.ts";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../testing/memory-server.ts";
import { MOB } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";

const invoice = { to: AccountKey.random().defaultSubaddress, amount: MOB };
const order = { idempotencyKey: "rent" };
const BLOCKED = {
  code: "OutcomeUnknown",
  retryable: false,
  cause: { code: "AttestationRefused" },
  data: { outcome: "unknown" },
};

let memory: MemoryFogNetwork;
let account: AccountKey;
let store: Store;
let trusted: MemoryServer;
let untrusted: MemoryServer;

/** Leaves a pending payment in the store, which no node has. It reserves the account's only output. */
beforeEach(async () => {
  memory = await MemoryFogNetwork.create();
  trusted = await MemoryServer.start(memory);
  untrusted = await MemoryServer.start(memory, 7);
  account = AccountKey.random(undefined, memory.reports.fogAt("insecure-fog://127.0.0.1:4"));
  memory.fund(invoice.to, Array<bigint>(20).fill(1n));
  memory.fund(account.defaultSubaddress, [10n * MOB]);
  store = memoryStore();
  memory.fate = "forgotten";
  await using first = await openWallet({ account, store, network: memory.fog });
  await first.pay(invoice, order);
  await first.close();
  memory.fate = "appended";
});

/** Returns a description that trusts only `trusted`, and options that connect to these nodes and this Fog server. */
function describeNetwork(nodes: MemoryServer[], fog = trusted) {
  const listing = (count: number) =>
    networkOf(memory, new Map(Array.from({ length: count }, (_, i) => [i + 1, trusted])));
  const network = { ...listing(1), consensus: listing(nodes.length).consensus };
  const transport = ({ kind, port }: { readonly kind: string; readonly port: number }) =>
    kind === "fogReport"
      ? memory.reports.transport
      : createRouterTransport((router) => (kind.startsWith("fog") ? fog : nodes[port - 1]!).routes(router));
  return { network, connect: { transport, detectReverts: false } };
}

const reopen = (nodes: MemoryServer[], fog?: MemoryServer) =>
  openWallet({ account, store, ...describeNetwork(nodes, fog) });

test("confirmed reports untrusted nodes, and succeeds once the description is updated", async () => {
  const outdated = await reopen([untrusted, untrusted, untrusted]);
  const error = await (await outdated.payment("rent"))!.confirmed().catch((reason: unknown) => reason);
  expect(error).toMatchObject(BLOCKED);
  expect(describeError(error)).toMatch(/do not send another one.*Check for an app update/);
  await expect(outdated[INTERNALS].findNextStep("rent")).rejects.toMatchObject(BLOCKED);
  expect(outdated.openPayments.map(({ status }) => status.state)).toEqual(["underWay"]);
  await outdated.close();

  await using updated = await reopen([trusted]);
  expect(await (await updated.payment("rent"))!.confirmed()).toBe(2n);
});

test("the wallet keeps tracking a payment after it has reported the nodes", async () => {
  await using wallet = await reopen([untrusted]);
  const payment = (await wallet.payment("rent"))!;
  await expect(payment.confirmed()).rejects.toMatchObject(BLOCKED);
  await memory.propose(memory.proposed[0]!);
  expect(await payment.confirmed()).toBe(2n);
});

test("a payment that has landed is paid, even if Fog lags behind the nodes", async () => {
  memory.isHeldBack = true;
  await memory.propose(memory.proposed[0]!);
  memory.feed("ledger");
  await using wallet = await reopen([untrusted]);
  const confirmed = (await wallet.payment("rent"))!.confirmed();
  const syncs = () => trusted.calls.filter((name) => name === "Query").length;
  await expect.poll(syncs, { timeout: 60_000 }).toBeGreaterThan(4);
  memory.feed("view");
  expect(await confirmed).toBe(2n);
});

test("confirmed reports an untrusted Fog enclave, unless another process has recorded the outcome", async () => {
  await using wallet = await reopen([trusted], untrusted);
  const payment = (await wallet.payment("rent"))!;
  await expect(payment.confirmed()).rejects.toMatchObject(BLOCKED);
  await expect(wallet[INTERNALS].findNextStep("rent")).rejects.toMatchObject(BLOCKED);
  await using other = await reopen([trusted]);
  await (await other.payment("rent"))!.confirmed();
  expect(await payment.confirmed()).toBe(2n);
});

test("a later call ignores an attestation failure that has since been resolved", async () => {
  const propose = vi
    .spyOn(memory, "propose")
    .mockRejectedValue(new SdkError("AttestationRefused", "wrong clock", { data: { taken: "no" } }));
  await using wallet = await openWallet({ account, store, network: memory.fog });
  // The failures lengthen the delay, so that the next call starts before another proposal is due.
  while (propose.mock.calls.length < 5) await expect(wallet.submit("rent")).rejects.toMatchObject(BLOCKED);
  propose.mockRestore();
  expect(await (await wallet.submit("rent")).confirmed()).toBe(2n);
});

type Wallet = Awaited<ReturnType<typeof reopen>>;

test.each<[string, (wallet: Wallet) => Promise<unknown>]>([
  ["a retry", (wallet) => wallet.pay(invoice, order)],
  ["submit", (wallet) => wallet.submit("rent")],
  ["a payment that needs the change", (wallet) => wallet.pay({ ...invoice, amount: 2n * MOB })],
  ["a gift", (wallet) => wallet.gifts.create(MOB)],
  ["a sweep", (wallet) => wallet.sweep(invoice.to)],
])("%s reports untrusted nodes", async (_, call) => {
  await using wallet = await reopen([untrusted, untrusted]);
  await expect(call(wallet)).rejects.toMatchObject(BLOCKED);
});

test("cancel reports untrusted nodes, and leaves the outcome unknown", async () => {
  await using wallet = await reopen([untrusted]);
  await expect(wallet.cancel("rent")).rejects.toMatchObject({
    code: "AttestationRefused",
    data: { outcome: "unknown" },
  });
});

test("a repeated proposal returns to the only trusted node", async () => {
  const { network, connect } = describeNetwork([trusted, untrusted, untrusted]);
  await using connection = connectNetwork(network, connect);
  memory.fate = "forgotten";
  for (const attempt of [0, 1, 2])
    expect(await connection.propose(memory.proposed[0]!, { attempt })).toMatchObject({ accepted: true });
});

test.each([
  [Code.Unavailable, false],
  [Code.Unavailable, true],
  [Code.Unimplemented, false],
])(
  "a node that fails with status %i does not count as untrusted (compareNodes: %s)",
  async (code, compareNodes) => {
    trusted.onCall = () => {
      throw new ConnectError("down", code);
    };
    for (const start of [0, 0.9]) {
      using _ = vi.spyOn(Math, "random").mockReturnValue(start);
      const { network, connect } = describeNetwork([trusted, untrusted]);
      await using connection = connectNetwork(network, { ...connect, compareNodes });
      await expect(connection.propose(memory.proposed[0]!)).rejects.toMatchObject({
        code: code === Code.Unavailable ? "NodeUnavailable" : "OutdatedClient",
      });
    }
  },
);

test("a node that changes its enclave after it has received a transaction may have accepted it", async () => {
  const { network, connect } = describeNetwork([trusted]);
  const [before, after] = [trusted, untrusted].map(({ routes }) => createRouterTransport(routes));
  let current = before!;
  await using connection = connectNetwork(network, {
    ...connect,
    transport: () => ({ ...current, unary: (...call) => current.unary(...call) }),
  });
  memory.fate = "forgotten";
  await connection.propose(memory.proposed[0]!);
  current = after!;
  await expect(connection.propose(memory.proposed[0]!)).rejects.toMatchObject({ data: { taken: "unknown" } });
  await expect(connection.propose(memory.proposed[0]!)).rejects.toMatchObject({ code: "AttestationRefused" });
});
