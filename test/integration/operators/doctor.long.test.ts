import { once } from "node:events";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { createServer, type RequestListener } from "node:http";
import { createServer as createHttp2Server } from "node:http2";
import type { AddressInfo, Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Code, ConnectError } from "@connectrpc/connect";
import { decodeEvidence, simulatedMeasurement } from "@mobilecoin-ts/attestation";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { MemoryReports } from "@mobilecoin-ts/fog/testing";
import { archiveBlockPath, type BlockData, encodeArchiveBlock } from "@mobilecoin-ts/ledger";
import { sampleChain } from "@mobilecoin-ts/ledger/testing";
import { formatNetwork, type Network, testnet } from "@mobilecoin-ts/sdk";
import { type ServerOptions, silentLogger, startServer } from "@mobilecoin-ts/service";
import { BlockchainAPI } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { afterEach, expect, test } from "vitest";
import { serveNode } from "../../../packages/node/ledger-sync/src/testing/node-server.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";

let resources = new AsyncDisposableStack();
afterEach(async () => {
  await resources.disposeAsync();
  resources = new AsyncDisposableStack();
});

const chain = sampleChain({ blockCount: 5 });
const fork = sampleChain({ blockCount: 5, seed: 8 });

/** Checks a network that has only the given servers, and returns the output and the saved report. */
async function doctor(parts: Partial<Network> & Pick<Network, "consensus">, timeout = "60") {
  const { path } = resources.use(mkdtempDisposableSync(join(tmpdir(), "doctor-")));
  const [description, file] = [join(path, "network.json"), join(path, "report.json")];
  const { asOf, tokens, trust } = testnet;
  const network = {
    name: "Example",
    chainId: "example",
    asOf,
    tokens,
    trust,
    fogView: [],
    fogLedger: [],
    ...parts,
  };
  writeFileSync(description, formatNetwork(network));
  const words = ["doctor", "--network", description, "--timeout", timeout, "--save-report", file];
  const { status, out, err } = await mobilecoinHere(words);
  expect(out, err).not.toBe("");
  const saved = readFileSync(file, "utf8");
  return { status, out, saved, report: JSON.parse(saved) };
}

async function listen(server: Server): Promise<string> {
  resources.use(server).on("connection", (socket) => resources.defer(() => void socket.destroy()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const serveHttp = (listener: RequestListener) => listen(createServer(listener));

async function serveRoutes(routes: ServerOptions["routes"]): Promise<string> {
  const server = await startServer({ listen: { host: "127.0.0.1", port: 0 }, logger: silentLogger, routes });
  resources.defer(() => server.close({ graceMs: 0 }));
  return `127.0.0.1:${server.port}`;
}

async function startNode(blocks: readonly BlockData[]): Promise<string> {
  const server = await serveNode(blocks, { responderId: "node:1", publicKey: new Uint8Array(32) });
  resources.defer(() => server.close({ graceMs: 0 }));
  return `insecure-mc://127.0.0.1:${server.port}/`;
}

async function startArchive(blocks: readonly BlockData[]): Promise<string> {
  const address = await serveHttp(({ url }, response) => {
    const data = blocks.find(({ block }) => url === `/${archiveBlockPath(block.index)}`);
    response.writeHead(data ? 200 : 404).end(data && encodeArchiveBlock(data));
  });
  return `http://${address}/`;
}

test.for([
  [401, "the server requires a client token"],
  [403, "this client may be blocked"],
  [451, "this client may be blocked"],
  [503, "a proxy responded with HTTP status 503"],
  [200, "the response is a web page"],
] as const)("verifies nothing behind a proxy that responds with status %i", async ([code, reason]) => {
  const headers = { "content-type": "text/html" };
  const http = await serveHttp((_, response) => response.writeHead(code, headers).end());
  const grpc = await listen(
    createHttp2Server((request, response) =>
      request.resume().on("end", () => response.writeHead(code, headers).end()),
    ),
  );
  const consensus = [http, grpc].map((address) => `insecure-mc://${address}/`);
  const { status, out, report } = await doctor({ consensus, archives: [`http://${http}/`] });
  expect(status).toBe(3);
  expect(report).toMatchObject({ ok: false, archives: [{ verifiedBlock: null }] });
  expect(out).toContain(`problem: ${consensus[0]}: over HTTP, ${reason}`);
  expect(out).toContain(`Not checked: the queries to ${consensus[1]} over gRPC, because ${reason}`);
  expect(out).toContain(`problem: http://${http}/`);
  expect(out.includes(`insecure-mc://USER:PASSWORD@${http}/`)).toBe(code === 401);
  expect(out).not.toMatch(/sticky| ok\b/);
  for (const address of [`http://${http}/`, `insecure-mc://${grpc}/`])
    expect((await mobilecoinHere(["doctor", address, "--timeout", "60"])).status).toBe(3);
});

test("compares every node and archive with the quorum", async () => {
  const nodes = await Promise.all([fork, chain, chain].map(startNode));
  const forged = chain.map((data, i) => ({ ...data, contents: fork[i]!.contents }));
  const archives = await Promise.all(
    [chain, chain.slice(0, 4), chain.slice(0, 2), fork, forged].map(startArchive),
  );
  const consensus = nodes.slice(0, 1);
  const { out, report } = await doctor({ consensus, quorum: { threshold: 2, nodes }, archives });
  expect(report.quorum).toMatchObject({ blockId: bytesToHex(chain[4]!.block.id), agreeing: nodes.slice(1) });
  expect(report.archives).toMatchObject(
    ["4", "3", null, null, null].map((verifiedBlock) => ({ verifiedBlock })),
  );
  expect(report.servers[2]).toMatchObject({ blockCount: "5", blockVersion: 3, minimumFees: { 1: "1024" } });
  expect(out).toContain(`problem: ${nodes[0]}: its block 2 differs`);
  for (const archive of archives.slice(2)) expect(out).toContain(`problem: ${archive}`);

  const split = await doctor({ consensus, quorum: { threshold: 3, nodes }, archives: archives.slice(0, 1) });
  expect(split.out).toContain("problem: quorum: fewer than 3 of 3 nodes returned the same block 4");
  expect(split.report.archives).toMatchObject([{ verifiedBlock: null }]);
});

test("does not count a header whose id is not its hash, even if every node returns it", async () => {
  for (const index of [2, 4]) {
    const { block } = chain[index]!;
    const altered = { ...block, contentsHash: fork[index]!.block.contentsHash };
    const node = await startNode(chain.with(index, { ...chain[index]!, block: altered }));
    const { out, report } = await doctor({ consensus: [node] });
    expect(out).toContain(`problem: ${node}: the node returned invalid headers`);
    expect(report.quorum).toBeUndefined();
  }
});

test("lists each check that a blocked client cannot run, and explains the block for archives too", async () => {
  const address = await serveHttp((_, response) => response.writeHead(403).end());
  const [blocked, readable] = [`http://${address}/`, await startArchive(chain)];
  const node = `insecure-mc://${address}/`;
  const { report } = await doctor({
    consensus: [node],
    archives: [blocked, readable],
    fog: (await MemoryReports.create()).fogAt(`insecure-fog://${address}`),
    fogView: [`insecure-fog-view://${address}/`],
    fogLedger: [`insecure-fog-ledger://${address}/`],
  });
  const advice = expect.stringContaining("may block this country");
  for (const about of [node, blocked])
    expect(report.findings).toContainEqual(expect.objectContaining({ about, advice }));
  expect(report.skipped).toEqual(
    expect.arrayContaining([
      "the quorum's latest block, because 0 of 1 nodes reported a height, and the threshold is 1",
      `a recent block of ${blocked}, because the archive cannot be read`,
      `a recent block of ${readable}, because there is no quorum to verify it against`,
      "syncing a throwaway account, because no Fog view server is usable",
      "the signer policy, because the network description has none",
      "submitting a payment, because doctor spends nothing",
    ]),
  );
});

test("does not advise sticky sessions if a server denies the first call", async () => {
  const address = await serveRoutes((router) =>
    router.rpc(BlockchainAPI.method.getLastBlockInfo, () => {
      throw new ConnectError("not available in your region", Code.PermissionDenied);
    }),
  );
  const { out } = await doctor({ consensus: [`insecure-mc://${address}/`] });
  expect(out).toContain("may block this country");
  expect(out).not.toContain("sticky");
});

test("reports an enclave under both trust policies, and saves its evidence", async () => {
  const reports = await MemoryReports.create();
  reports.reports = [await reports.reportOf(Point.BASE.encode(), 10n)];
  const { mrEnclave, mrSigner } = simulatedMeasurement(new Uint8Array(32).fill(1), 1);
  const uri = `insecure-fog://${await serveRoutes(reports.routes)}/`;
  const consensus = [await startNode(chain)];
  const signer = {
    kind: "mrSigner",
    mrSigner,
    productId: 1,
    configAdvisories: [],
    hardeningAdvisories: [],
  } as const;
  for (const [fogIngest, minimumSvn, pinned, signed, finding] of [
    [testnet.trust.fogIngest, 10, "rejected", "accepted", `problem: ${uri}: wallets reject the enclave`],
    [testnet.trust.fogIngest, 11, "rejected", "rejected", `problem: ${uri}: the enclave behind`],
    [reports.trust.identities, 11, "accepted", "rejected", `warning: ${uri}: the pinned policy accepts`],
  ] as const) {
    const { out, report } = await doctor({
      consensus,
      reportServers: [uri],
      developmentRoot: reports.authority.root.der,
      trust: { ...testnet.trust, fogIngest },
      signerTrust: { ...testnet.trust, fogIngest: [{ ...signer, minimumSvn }] },
    });
    expect(out).toContain(finding);
    expect(report.enclaves).toMatchObject([
      {
        mrEnclave: bytesToHex(mrEnclave),
        advisories: [],
        trust: { result: pinned },
        signerTrust: { result: signed },
      },
    ]);
    expect(decodeEvidence(Buffer.from(report.evidence.at(-1).base64, "base64"))?.case).toBe("dcapEvidence");
  }
});

test("hides credentials, tokens and cookies, even if a server repeats them", async () => {
  const address = await serveRoutes((router) =>
    router.rpc(BlockchainAPI.method.getLastBlockInfo, (_, { requestHeader }) => {
      const login = requestHeader.get("authorization")?.slice("Basic ".length) ?? "";
      throw new ConnectError(`echo ${login} ${atob(login)} secret-cookie`, Code.Internal, {
        "set-cookie": "VIEW=secret-cookie",
      });
    }),
  );
  const { out, saved } = await doctor({
    consensus: [`insecure-mc://secret-user:secret%3Apassword@${address}/?key=secret-key`],
    archives: [`http://user:secret-login@${address}/?token=secret-token`],
  });
  expect(saved).toContain("echo [hidden] [hidden]:[hidden] [hidden]");
  expect(out + saved).not.toContain("secret");
});

test("calls the servers through the description's gateway", async () => {
  const paths: unknown[] = [];
  const address = await serveHttp(({ url }, response) => {
    paths.push(url);
    response.writeHead(502).end();
  });
  const gateway = { url: `http://${address}/`, reportServers: [] };
  const { report } = await doctor({ consensus: [await startNode(chain)], gateway });
  expect(report.servers).toMatchObject([{ transports: [{ protocol: "gateway", ok: false }] }]);
  expect(paths).toEqual([expect.stringMatching(/^\/relay\/.*GetLastBlockInfo$/)]);
});

test("stops reading ten archives that never finish", async () => {
  const address = await serveHttp((_, response) => response.write("\n"));
  const archives = Array.from({ length: 10 }, (_, i) => `http://${address}/${i}/`);
  const { out } = await doctor({ consensus: [await startNode(chain)], archives }, "1");
  expect(out.match(/^Not checked: a recent block .* timed out/gm)).toHaveLength(10);
});

test("saves a partial report after Ctrl-C, without blaming the pending server", async () => {
  const archive = `http://${await serveHttp(() => process.emit("SIGINT"))}/`;
  const { status, out, report } = await doctor({ consensus: [await startNode(chain)], archives: [archive] });
  expect(status).toBe(130);
  expect(report).toMatchObject({ ok: false, interrupted: true, quorum: { blockIndex: "4" } });
  expect(out).toContain(`${archive}, because doctor was interrupted`);
  expect(out).not.toContain(`problem: ${archive}`);
});
