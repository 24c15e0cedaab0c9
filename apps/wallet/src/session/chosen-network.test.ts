import { formatNetwork, mainnet, type Network, testnet } from "@mobilecoin-ts/sdk";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { servedNetwork } from "../network/served-network.ts";
import { chooseNetwork, chosenNetwork } from "./chosen-network.ts";

let isVaultStored: boolean;
const hasVault = async () => isVaultStored;

type Responder = (url: URL, init: { readonly signal: AbortSignal }) => Promise<Response>;

const respond = (responder: Responder) => vi.stubGlobal("fetch", responder);
const status =
  (code: number): Responder =>
  async () =>
    new Response("", { status: code });
const file =
  (network: Network): Responder =>
  async () =>
    new Response(formatNetwork(network));
const ready = (network: Network) => ({ kind: "ready", network });

const FAILURES: Readonly<Record<string, Responder>> = {
  "a 503": status(503),
  "a 403": status(403),
  "an empty body": status(200),
  "a captive portal": async () => new Response("<html>Sign in</html>"),
  "unrelated JSON": async () => Response.json({ error: "busy" }),
  "a redirect to a 404": async () =>
    Object.defineProperty(new Response("", { status: 404 }), "redirected", { value: true }),
  "no connection": () => Promise.reject(new TypeError("offline")),
  "a hanging request": (_, { signal }) =>
    new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason))),
};

beforeEach(() => {
  isVaultStored = false;
  const items = new Map<string, string>();
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => items.set(key, value),
  });
  vi.stubGlobal("document", { baseURI: "https://wallet.example/wallet/" });
  const timeout = AbortSignal.timeout.bind(AbortSignal);
  vi.spyOn(AbortSignal, "timeout").mockImplementation(() => timeout(1));
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

test.each(Object.entries(FAILURES))("selects no network after %s on the first visit", async (_, failure) => {
  respond(failure);
  expect(await chosenNetwork(hasVault)).toEqual({ kind: "unknown" });
});

test.each(Object.entries({ ...FAILURES, "a 404": status(404) }))(
  "stays on the served network after %s",
  async (_, failure) => {
    respond(file(testnet));
    await chosenNetwork(hasVault);
    respond(failure);
    expect(await chosenNetwork(hasVault)).toEqual(ready(testnet));
    expect(await chosenNetwork(hasVault)).toEqual(ready(testnet));
  },
);

test("uses the main network on a host without the file, also when that host is down later", async () => {
  respond(status(404));
  expect(await chosenNetwork(hasVault)).toEqual(ready(mainnet));
  respond(status(503));
  expect(await chosenNetwork(hasVault)).toEqual(ready(mainnet));
});

test("follows new server addresses on the same chain", async () => {
  respond(file(testnet));
  await chosenNetwork(hasVault);
  const moved = { ...testnet, consensus: ["mc://moved.example/"] };
  respond(file(moved));
  expect(await chosenNetwork(hasVault)).toEqual(ready(moved));
});

test.each([
  [file(testnet), mainnet],
  [status(404), testnet],
])("switches to another chain only once the user accepts it", async (before, next) => {
  respond(before);
  await chosenNetwork(hasVault);
  respond(file(next));
  await servedNetwork();
  await chosenNetwork(hasVault);
  const result = await chosenNetwork(hasVault);
  if (result.kind !== "changed") throw new Error(`expected a prompt, got ${result.kind}`);
  await result.accept();
  expect(await chosenNetwork(hasVault)).toEqual(ready(next));
});

test("ignores the server if the user selected a network", async () => {
  await chooseNetwork("mainnet");
  respond(status(503));
  expect(await chosenNetwork(hasVault)).toEqual(ready(mainnet));
});

test("uses the site's gateway for a public network that the user selected, and only for that network", async () => {
  const gateway = { url: "https://wallet.example/relay/", reportServers: [] };
  respond(file({ ...mainnet, gateway }));
  await chooseNetwork("mainnet");
  expect(await chosenNetwork(hasVault)).toMatchObject({ network: { gateway } });
  await chooseNetwork("testnet");
  expect(await chosenNetwork(hasVault)).toEqual(ready(testnet));
});

const GATEWAY = { url: "https://wallet.example/relay/", reportServers: [] };

test.each(["served", "mainnet"] as const)("asks before changing the Fog provider of %s", async (choice) => {
  await chooseNetwork(choice);
  respond(file({ ...mainnet, gateway: GATEWAY }));
  await chosenNetwork(hasVault);
  const next = { ...mainnet, fog: testnet.fog!, gateway: GATEWAY };
  respond(file(next));
  const result = await chosenNetwork(hasVault);
  if (result.kind !== "changed") throw new Error(`expected a prompt, got ${result.kind}`);
  await result.accept();
  expect(await chosenNetwork(hasVault)).toEqual(ready(next));
});

test.each([
  [{ ...testnet, gateway: GATEWAY }, true],
  [testnet, false],
])("reports whether the previous network has lost its gateway", async (previous, isPreviousCutOff) => {
  respond(file(previous));
  await chosenNetwork(hasVault);
  respond(file({ ...mainnet, gateway: GATEWAY }));
  expect(await chosenNetwork(hasVault)).toMatchObject({ kind: "changed", isPreviousCutOff });
});

test.each([
  ["chain", testnet],
  ["Fog provider", { ...mainnet, fog: testnet.fog! }],
])("asks before moving a wallet from release 0.2 to another %s", async (_, next) => {
  isVaultStored = true;
  respond(file(next));
  await chosenNetwork(hasVault);
  const result = await chosenNetwork(hasVault);
  if (result.kind !== "changed") throw new Error(`expected a prompt, got ${result.kind}`);
  expect(result.previous).toBe(mainnet);
  await result.accept();
  expect(await chosenNetwork(hasVault)).toEqual(ready(next));
});

test("lets a wallet from release 0.2 use a new gateway to the main network", async () => {
  isVaultStored = true;
  respond(file({ ...mainnet, gateway: GATEWAY }));
  expect(await chosenNetwork(hasVault)).toMatchObject({ kind: "ready", network: { gateway: GATEWAY } });
});
