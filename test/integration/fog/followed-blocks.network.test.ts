/** Runs `fog run` on a chain whose blocks the test chooses, with two SDK wallets that stay open. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { create, toBinary } from "@bufbuild/protobuf";
import { createClient } from "@connectrpc/connect";
import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { connectNetwork, formatNetwork, memoryStore, openWallet, parseNetwork } from "@mobilecoin-ts/sdk";
import { grpcTransport } from "@mobilecoin-ts/service";
import { blockVersion, createTxOut, encryptFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogLedgerWaitAPI } from "@mobilecoin-ts/wire/gen/block_wait_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { expect, test } from "vitest";
import { outputToNobody } from "../../../packages/fog/ingest/src/testing/fog-user.ts";
import { TestChain } from "../../../packages/fog/ingest/src/testing/test-chain.ts";
import { serveNode } from "../../../packages/node/ledger-sync/src/testing/node-server.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { prepareSite } from "../../../packages/operations/src/fog-host/testing/site-fixture.ts";
import { serveLedgerArchive } from "../../testkit/ledger/serve-archive.ts";
import { runCommand } from "../record-release/clients.ts";
import { startFogHost } from "../record-release/fog-host.ts";

const VERSION = 2;
const LEDGER_WAIT = "FogLedgerWaitAPI.WaitForBlock";

async function startHost(resources: AsyncDisposableStack) {
  const { parent, options, files } = await prepareSite();
  const chain = resources.use(new TestChain(join(parent, "chain")));
  chain.addEmpty(2);
  const blocks = [0n, 1n, 2n].map((index) => chain.ledger.blockData(index));
  const node = resources.use(
    await serveNode(blocks, { responderId: "node:8443", publicKey: new Uint8Array(32) }),
  );
  const archive = resources.use(await serveLedgerArchive(() => chain.ledger));
  const network = parseNetwork(readFileSync(options.network, "utf8"));
  const consensus = [`insecure-mc://127.0.0.1:${node.port}/`];
  writeFileSync(
    options.network,
    formatNetwork({ ...network, consensus, archives: [`http://${archive.address}/`] }),
  );

  const [listen, admin, peer] = await freePorts(3);
  const url = `insecure-fog://localhost:${listen}`;
  await runCommand([
    ...["fog", "init", "--dir", options.dir, "--url", url],
    ...["--network", options.network, "--development-root", options.developmentRoot],
    ...["--admin", `127.0.0.1:${admin}`, "--peer-address", `127.0.0.1:${peer}`],
  ]);
  resources.use(await startFogHost(options.dir));
  return {
    files,
    port: listen,
    transport: resources.use(grpcTransport(new ServiceUri("fogReport", url))),
    /** Appends a block, and returns the new block count. */
    addBlock(outputs: readonly TxOut[]): bigint {
      blocks.push(chain.ledger.blockData(chain.add(...outputs)));
      return chain.ledger.blockCount();
    },
  };
}

/** Opens a wallet that listens for events, and records its requests to Fog. Only held requests have comparable bytes. */
async function openListener(walletsFile: string, resources: AsyncDisposableStack) {
  const description = parseNetwork(readFileSync(walletsFile, "utf8"));
  const requests: { method: string; size: number; held: string | undefined }[] = [];
  const network = connectNetwork(description, {
    holdRequests: true,
    transport(uri) {
      const transport = grpcTransport(uri);
      const unary: typeof transport.unary = (method, signal, timeoutMs, header, input, values) => {
        const bytes = toBinary(method.input, create(method.input, input));
        const held = method.name === "WaitForBlock" ? bytesToHex(bytes) : undefined;
        if (uri.kind !== "consensusClient")
          requests.push({ method: `${method.parent.name}.${method.name}`, size: bytes.length, held });
        return transport.unary(method, signal, timeoutMs, header, input, values);
      };
      return { ...transport, unary };
    },
  });
  resources.use(network);
  const account = AccountKey.fromMnemonic(generateMnemonic(), 0, description.fog);
  const wallet = resources.use(await openWallet({ account, network, store: memoryStore() }));
  const stop = new AbortController();
  const listening = Promise.allSettled([Array.fromAsync(wallet.events({ signal: stop.signal }))]);
  resources.defer(async () => {
    stop.abort();
    await listening;
  });
  return { account, wallet, requests };
}

test("wallets follow a host's small blocks, also after a new report key, and query for large ones", async () => {
  await using resources = new AsyncDisposableStack();
  const host = await startHost(resources);
  const paid = await openListener(host.files.wallets, resources);
  const unpaid = await openListener(host.files.wallets, resources);

  const [report] = (await createClient(ReportAPI, host.transport).getReports({})).reports;
  if (report?.attestationEvidence.case !== "dcapEvidence") throw new Error("the host has no DCAP report");
  const ingressKey = Point.decode(report.attestationEvidence.value.reportData!.customIdentity);
  const createPayment = (value: bigint): TxOut => {
    const recipient = paid.account.defaultSubaddress;
    const eFogHint = encryptFogHint(ingressKey, recipient);
    return createTxOut({
      blockVersion: blockVersion(VERSION),
      amount: { value, tokenId: 0n },
      recipient,
      eFogHint,
    }).txOut;
  };

  /** Waits until both wallets have the blocks, and are waiting for the next one. */
  const settle = async (blockCount: bigint) => {
    const prefix = bytesToHex(Uint8Array.of(8, Number(blockCount)));
    for (const { wallet, requests } of [paid, unpaid]) {
      await expect.poll(() => wallet.blockCount).toBe(blockCount);
      await expect
        .poll(() => requests.some(({ method, held }) => method === LEDGER_WAIT && held?.startsWith(prefix)))
        .toBe(true);
    }
  };
  /** Adds a block, and returns the methods that the paid wallet calls for it. */
  const addBlock = async (...outputs: TxOut[]): Promise<string[]> => {
    for (const { requests } of [paid, unpaid]) requests.length = 0;
    await settle(host.addBlock(outputs));
    return paid.requests.map(({ method }) => method);
  };
  await settle(3n);
  // The first response tells a wallet that the host has contents.
  await addBlock(outputToNobody(1n, VERSION));

  expect(await addBlock(createPayment(5n))).toEqual([LEDGER_WAIT]);
  expect(paid.requests).toEqual(unpaid.requests);
  expect([paid, unpaid].map(({ wallet }) => wallet.snapshot.balance().total)).toEqual([5n, 0n]);

  // Older wallets send only a count, here through the HTTP gateway.
  const post = async (...body: number[]) => {
    const response = await fetch(
      `http://localhost:${host.port}/gw/block_wait.FogLedgerWaitAPI/WaitForBlock`,
      {
        method: "POST",
        headers: { "content-type": "application/x-protobuf" },
        body: Uint8Array.from(body),
      },
    );
    return response.bytes();
  };
  expect(await post(8, 4)).toEqual(Uint8Array.of(8, 5));
  const waits = createClient(FogLedgerWaitAPI, host.transport);
  const readContents = (blockCount: bigint) => waits.waitForBlock({ blockCount, wantsContents: true });
  const before = await readContents(4n);
  expect(await post(8, 4, 16, 1)).toEqual(toBinary(FogLedgerWaitAPI.method.waitForBlock.output, before));

  // Without a report key, the renewal creates a new one. The host loads it between two of these blocks.
  rmSync(host.files.reportKey);
  await runCommand(["fog", "renew", "--dir", host.files.directory]);
  let total = 5n;
  for (let isRenewed = false; !isRenewed; total++) {
    await addBlock(createPayment(1n));
    const { chain } = await readContents(paid.wallet.blockCount - 1n);
    isRenewed = bytesToHex(chain[0]!) !== bytesToHex(before.chain[0]!);
  }
  // The wallets query for the first block under the new key, and receive its chain with the second.
  for (const _ of [1, 2]) await addBlock(createPayment(1n));
  expect(await addBlock(createPayment(1n))).toEqual([LEDGER_WAIT]);
  total += 3n;
  expect(paid.wallet.snapshot.balance().total).toBe(total);

  const others = Array.from({ length: 70 }, () => outputToNobody(1n, VERSION));
  expect(await addBlock(createPayment(100n), ...others)).toContain("FogViewAPI.Query");
  expect(paid.wallet.snapshot.balance().total).toBe(total + 100n);
});
