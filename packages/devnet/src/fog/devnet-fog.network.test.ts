import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Code, createClient } from "@connectrpc/connect";
import { AccountKey, encodePrintable } from "@mobilecoin-ts/account";
import { StrictPhone } from "@mobilecoin-ts/fog/testing";
import { sleep } from "@mobilecoin-ts/runtime";
import { connectNetwork, createIdempotencyKey, localNetwork, openWallet } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { FogLedgerWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { afterAll, beforeAll, expect, test } from "vitest";
import { NetworkAccess } from "../client/network-access.ts";
import { Devnet } from "../devnet.ts";
import { devnetAccount } from "../ledger/devnet-accounts.ts";
import { readNetworkPlan } from "../plan/network-file.ts";
import { DEFAULT_PORTS as NODE_PORTS } from "../plan/network-plan.ts";
import { readTrustedEnclave } from "../plan/trusted-enclave.ts";
import { connectPhone, PHONE_PROTOCOLS } from "../testing/connect-phone.ts";
import { fogUrisOf, readFogTrust } from "./fog-access.ts";
import { devnetFogAccount } from "./fog-accounts.ts";
import { SeenBlocks } from "./seen-blocks.ts";
import { DEFAULT_PORTS, formatFogUrl } from "./service-urls.ts";

const dataDir = mkdtempSync(join(tmpdir(), "devnet-fog-"));
const failures: string[] = [];
let devnet: Devnet;

const start = (): Promise<Devnet> =>
  Devnet.start(dataDir, {
    ...(devnet === undefined ? { topology: "single", fog: true, anyPorts: true } : {}),
    onNodeFailure: (service, error) => failures.push(`${service}: ${error}`),
  });

beforeAll(async () => {
  devnet = await start();
});
afterAll(async () => {
  await devnet.close();
  rmSync(dataDir, { recursive: true });
  expect(failures).toEqual([]);
});

/** Pays the first Fog account from a wallet with no cached report, and returns the account's new balance. */
async function pay(amount: bigint): Promise<bigint> {
  const account = devnetFogAccount(0, devnet.fog!.info);
  await using ledger = await NetworkAccess.open(devnet.plan);
  await using payer = await openWallet({ account: devnetAccount(0), network: ledger });
  await (
    await payer.pay({ to: account.defaultSubaddress, amount }, { idempotencyKey: createIdempotencyKey() })
  ).confirmed({ pollInterval: 20 });
  await using payee = await openWallet({ account, network: ledger });
  await payee.sync();
  return payee.snapshot.balance().total;
}

test("Fog accounts are funded and receive payments, including after a key rotation", async () => {
  const before = await pay(1n);
  await devnet.run({ command: "rotate-fog-key" });
  expect(await pay(2n)).toBe(before + 2n);
});

test("apps and web pages can discover the network and get test funds", async () => {
  const { app } = devnet.plan.services!;
  const network = await localNetwork({ url: `${app}/network.json` });
  expect(network).toMatchObject({ chainId: "local", fog: devnet.fog!.info });
  for (const uri of [
    ...network.consensus,
    ...network.fogView,
    ...network.fogLedger,
    network.fog!.reportUrl,
  ]) {
    const headers = { origin: "https://app.example", "access-control-request-method": "POST" };
    const preflight = await fetch(`http://${new URL(uri).host}/`, { method: "OPTIONS", headers });
    expect(preflight.headers.get("access-control-allow-origin"), uri).toBe(headers.origin);
    expect(preflight.headers.get("access-control-allow-credentials"), uri).toBe("true");
  }

  const account = AccountKey.random();
  const address = encodePrintable({ kind: "publicAddress", address: account.defaultSubaddress });
  const responses = await Promise.all(
    ["0", "1", "1"].map((tokenId) => {
      const body = JSON.stringify({ address, amount: "1.5", tokenId });
      return fetch(`${app}/faucet`, { method: "POST", body });
    }),
  );
  expect(responses.map(({ status }) => status)).toEqual([200, 200, 200]);
  await using wallet = await openWallet({ account, network: devnet.ledger });
  await wallet.sync();
  expect([...wallet.snapshot.balances].map(([tokenId, { total }]) => [tokenId, total]).sort()).toEqual([
    [0n, 1_500_000_000_000n],
    [1n, 3_000_000n],
  ]);
});

test.each([
  {
    language: "swift",
    ports: `? ${NODE_PORTS.client} : ${DEFAULT_PORTS.fogReport}`,
    field: /(network|fog)\["(\w+)"\]/g,
    accountIndex: /accountIndex: (\d+)/,
  },
  {
    language: "java",
    ports: `ports ${DEFAULT_PORTS.app}, ${NODE_PORTS.client} and ${DEFAULT_PORTS.fogReport}`,
    field: /(network|fog)\.get\w+\("(\w+)"\)/g,
    accountIndex: /"art", (\d+)/,
  },
])("the phone setup in $language has the devnet's ports, fields and account", async (setup) => {
  const page = readFileSync(new URL("../../../../docs/sdk/phone-sdks.md", import.meta.url), "utf8");
  const program = page.split(`\`\`\`${setup.language}\n`)[1]!.split("```")[0]!;
  const gateway = `http://localhost:${DEFAULT_PORTS.app}`;
  for (const text of [setup.ports, `${gateway}/faucet`]) expect(page).toContain(text);
  expect(program).toContain(`${gateway}/network.json`);

  const { nodes, services } = devnet.plan;
  const network = await (await fetch(`${services!.app}/network.json`)).json();
  const paths = Array.from(program.matchAll(setup.field), ([, parent, name]) =>
    parent === "fog" ? `fog.${name}` : `${name}`,
  );
  expect(new Set(paths)).toEqual(
    new Set(["trust", "consensus", "fog", "fog.report_url", "fog.authority_spki"]),
  );
  expect(network.consensus[0]).toMatch(new RegExp(`^insecure-mc://localhost:${nodes[0]!.clientPort}/?$`));
  // The Swift program reads `fog` as a dictionary of strings.
  for (const value of Object.values(network.fog)) expect(value).toBeTypeOf("string");
  expect(network.fog.report_url).toBe(formatFogUrl(services!.fogReport));

  const enclaves = new Set(
    Array.from(program.matchAll(/trust\((?:network, )?"(.+?)"\)/g), ([, name]) => `${name}`),
  );
  expect(enclaves).toEqual(new Set(Object.keys(network.trust)));
  for (const name of enclaves) expect(network.trust[name][0].MRENCLAVE).toMatch(/^[0-9a-f]{64}$/);

  const account = AccountKey.fromMnemonic(
    `${"abandon ".repeat(23)}art`,
    Number(setup.accountIndex.exec(program)?.[1]),
    {
      reportUrl: network.fog.report_url,
      reportId: "",
      authoritySpki: new Uint8Array(Buffer.from(network.fog.authority_spki, "base64")),
    },
  );
  expect(String(account.defaultSubaddress)).toBe(
    String(devnetFogAccount(0, devnet.fog!.info).defaultSubaddress),
  );
  expect(devnet.store.txOutCount(), "the Swift SDK's window of mixins").toBeGreaterThanOrEqual(177n);
});

test("the explorer matches the nodes from the first request", async () => {
  const get = async (path: string) => (await fetch(`${devnet.plan.services!.app}/api/v1${path}`)).json();
  const status = await get("/status");
  expect(BigInt(status.blockCount)).toBe(devnet.store.blockCount());
  expect(await get("/tokens/0")).toMatchObject({ symbol: "MOB", supply: `${250_000_000n * 10n ** 12n}` });
  const { fees, signatures } = await get("/blocks/1");
  expect(fees).toMatchObject([{ tokenId: "0" }]);
  expect(signatures).toMatchObject([{ isValid: true, node: expect.stringContaining("localhost:") }]);
  expect((await get("/network")).nodes).toMatchObject([{ name: "node0", progress: { isBehind: false } }]);
});

test("the validator and the Fog servers report the same position on the chain", async () => {
  const { nodes, services } = devnet.plan;
  const urls = {
    validator: `http://127.0.0.1:${nodes[0]!.adminPort}/metrics`,
    "fog-ingest": `${services!.app}/metrics/fog-ingest`,
    "fog-view": `${services!.app}/metrics/fog-view`,
    "fog-ledger": `${services!.app}/metrics/fog-ledger`,
  };
  for (const [role, url] of Object.entries(urls)) {
    const scrape = async () => (await (await fetch(url)).text()).match(/^chain_(?!network).*/gm);
    await expect
      .poll(scrape, { timeout: 30_000 })
      .toEqual([
        `chain_served_blocks{role="${role}"} ${devnet.store.blockCount()}`,
        `chain_source_blocks{role="${role}"} ${devnet.store.blockCount()}`,
      ]);
  }
});

test("Fog ledger holds every output in oblivious memory, with room beyond the ledger that it started with", async () => {
  const readGauge = async (op: string) => {
    const text = await devnet.fog!.metrics["fog-ledger"].text();
    return Number(new RegExp(`op="output_map_${op}"} (\\d+)`).exec(text)?.[1]);
  };
  await expect.poll(() => readGauge("entries")).toBe(Number(devnet.store.txOutCount()));
  expect(await readGauge("capacity")).toBeGreaterThan(2 ** 17);
});

test("apps pay over plain HTTP using the network's published description", async () => {
  const { app } = devnet.plan.services!;
  await using ledger = connectNetwork(await localNetwork({ url: `${app}/network.json` }));
  await using wallet = await openWallet({ account: devnetFogAccount(1, devnet.fog!.info), network: ledger });
  await wallet.sync();
  const before = wallet.snapshot.balance().total;
  const payment = await wallet.pay(
    { to: wallet.address, amount: 1n },
    { idempotencyKey: createIdempotencyKey() },
  );
  await payment.confirmed({ pollInterval: 20 });
  await wallet.sync();
  expect(wallet.snapshot.balance().total).toBe(before - payment.fee!);
});

const PHONE_SETUPS = PHONE_PROTOCOLS.flatMap((protocol) =>
  (["fogReport", "fogCombined"] as const).map((service) => [service, protocol] as const),
);

test.for(PHONE_SETUPS)("a phone needs only the %s URL over %s", async ([service, protocol]) => {
  const services = devnet.plan.services!;
  const url = services[service].replace("http:", "insecure-fog:");
  const account = AccountKey.random(undefined, { ...devnet.fog!.info, reportUrl: url });
  const address = encodePrintable({ kind: "publicAddress", address: account.defaultSubaddress });
  const response = await fetch(services.faucet!, { method: "POST", body: JSON.stringify({ address }) });
  expect(response.status).toBe(200);

  const trust = await readFogTrust(dataDir);
  await using fog = connectPhone(url, protocol, trust, "local");
  const phone = new StrictPhone(account);
  await expect
    .poll(() => phone.sync(fog), { timeout: 30_000 })
    .toEqual({ blockCount: devnet.store.blockCount(), balance: 100n * 10n ** 12n });
  expect(await fog.fogLedger.provenTxOuts([0n])).toHaveLength(1);
  const [block] = await fog.fogLedger.blocks([{ startBlock: 1n, endBlock: 2n }]);
  expect((await fog.fogLedger.findTxOuts([block!.outputs[0]!.publicKey])).blockIndices).toEqual([1n]);

  await using otherChain = connectPhone(url, protocol, trust, "other");
  await expect(otherChain.fogLedger.blocks([])).rejects.toMatchObject({ code: Code.FailedPrecondition });
});

test("a block counts as visible only once Fog ledger has it too", async () => {
  const { info } = devnet.fog!;
  await using seen = await SeenBlocks.open(devnet.plan.services!, devnet.ledger, dataDir, {
    info,
    holdsBlocksBack: false,
  });
  await devnet.run({ command: "fail-fog", fault: "ledger-behind" });
  const waiting = seen.until((await devnet.run({ command: "make-block" }))!).then(() => "seen");
  const earlyResult = await Promise.race([waiting, sleep(1_000)]);
  await devnet.run({ command: "heal" });
  expect([earlyResult, await waiting]).toEqual([undefined, "seen"]);
});

/** Creates a block, and returns Fog ledger's announcement of it. */
async function announceBlock() {
  using transport = grpcTransport(fogUrisOf(devnet.plan.services!).ledger);
  const blockCount = (await devnet.run({ command: "make-block" }))!;
  return await createClient(FogLedgerWaitAPI, transport).waitForBlock({ blockCount, wantsContents: true });
}

test.each(["view-behind", "ingest-outage"] as const)("no block has contents during %s", async (fault) => {
  await devnet.run({ command: "fail-fog", fault });
  const stalled = await announceBlock();
  await devnet.run({ command: "heal" });
  expect(stalled).toMatchObject({ hasContents: false, blocks: [] });
  expect((await announceBlock()).blocks).toHaveLength(1);
});

test("a revert discards the contents of the blocks that it removes", async () => {
  await devnet.snapshot();
  const removed = await announceBlock();
  await devnet.revert();
  const replacement = await announceBlock();
  expect(replacement).toMatchObject({ blockCount: removed.blockCount, blocks: [expect.any(Uint8Array)] });
  expect(replacement.blocks).not.toEqual(removed.blocks);
});

test("an expired key, or a key from an untrusted enclave, is not used", async () => {
  for (const fault of ["report-expired", "wrong-measurement"] as const) {
    await devnet.run({ command: "fail-fog", fault });
    await expect(pay(1n), fault).rejects.toMatchObject({ code: "FogKeyUnavailable" });
    await devnet.run({ command: "heal" });
  }
  await pay(1n);
});

test("a restarted network keeps its Fog addresses and enclaves, and wallets see all blocks immediately", async () => {
  const { info } = devnet.fog!;
  const { services } = readNetworkPlan(dataDir);
  await devnet.close();
  devnet = await start();
  await using fog = await devnet.connectFog();
  await using wallet = await openWallet({ account: devnetFogAccount(1, info), network: fog });
  await wallet.sync();
  expect(wallet.blockCount).toBe(devnet.store.blockCount());
  expect(devnet.fog?.info).toEqual(info);
  expect(devnet.plan.services).toEqual(services);
  expect(readTrustedEnclave(dataDir, "fog-view").kind).toBe("mrEnclave");
  await pay(1n);
});
