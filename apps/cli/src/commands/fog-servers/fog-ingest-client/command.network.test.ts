import { Writable } from "node:stream";
import { Code, ConnectError } from "@connectrpc/connect";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { type RunningServer, startServer } from "@mobilecoin-ts/service";
import { IngestControllerMode } from "@mobilecoin-ts/wire/gen/ingest_common_pb";
import { AccountIngestAPI } from "@mobilecoin-ts/wire/gen/ingest_pb";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { describeFailure } from "../../../core/describe-failure.ts";
import { runWords } from "../../../program.ts";

const KEY = "6d656d6f".repeat(8);
const SUMMARY = {
  mode: IngestControllerMode.Active,
  nextBlockIndex: 2n ** 60n,
  pubkeyExpiryWindow: 10n,
  ingressPubkey: { data: hexToBytes(KEY) },
  egressPubkey: new Uint8Array(32).fill(0xab),
  peers: ["insecure-igp://one:8090/"],
  ingestInvocationId: 3n,
};

let server: RunningServer;
/** The recorded calls and their arguments. */
let requests: [string, unknown][];

beforeAll(async () => {
  const summary = (name: string) => (request: object) => {
    requests.push([name, request]);
    return SUMMARY;
  };
  server = await startServer({
    listen: { host: "127.0.0.1", port: 0, kind: "fogIngest" },
    routes: (router) =>
      router.service(AccountIngestAPI, {
        getStatus: summary("status"),
        newKeys: () => {
          throw new ConnectError("new_keys: the server is active", Code.FailedPrecondition);
        },
        setPeers: summary("peers"),
        setPubkeyExpiryWindow: summary("window"),
        syncKeysFromRemote: summary("sync"),
        reportLostIngressKey(request) {
          requests.push(["lost", request]);
          return {};
        },
        getMissedBlockRanges: () => ({ missedBlockRanges: [{ startBlock: 5n, endBlock: 8n }] }),
        getIngressKeyRecords(request) {
          requests.push(["records", request]);
          const ingressPublicKey = { data: hexToBytes(KEY) };
          return { records: [{ ingressPublicKey, startBlock: 1n, pubkeyExpiry: 9n, retired: true }] };
        },
      }),
  });
});
afterAll(() => server.close({ graceMs: 0 }));
beforeEach(() => {
  requests = [];
});

async function run(...args: string[]): Promise<string> {
  let output = "";
  const sink = new Writable({
    write(chunk, _encoding, done) {
      output += chunk;
      done();
    },
  });
  try {
    await runWords(["fog-ingest-client", ...args], { terminal: { out: sink, err: sink } });
  } catch (error) {
    return describeFailure(error);
  }
  return output;
}

test("prints a server's status in the reference format", async () => {
  const expected = `{
  "egress_pubkey": "${"ab".repeat(32)}",
  "ingest_invocation_id": 3,
  "ingress_pubkey": "${KEY}",
  "kex_rng_version": 0,
  "mode": "Active",
  "next_block_index": 1152921504606846976,
  "peers": [
    "insecure-igp://one:8090/"
  ],
  "pubkey_expiry_window": 10
}
`;
  expect(await run("--uri", server.uri.href, "get-status")).toBe(expected);
  expect(await run("get-status", "--uri", server.uri.href)).toBe(expected);
});

test("passes arguments to the server and prints the lists that it returns", async () => {
  const at = ["--uri", server.uri.href];
  await run(...at, "set-peers", "igp://one:1/", "igp://two:2/");
  await run(...at, "set-pubkey-expiry-window", "100");
  await run(...at, "sync-keys-from-remote", "igp://one:1/");
  expect(await run(...at, "report-lost-ingress-key", "-k", KEY)).toBe("");
  expect(requests).toMatchObject([
    ["peers", { ingestPeerUris: ["igp://one:1/", "igp://two:2/"] }],
    ["window", { pubkeyExpiryWindow: 100n }],
    ["sync", { peerUri: "igp://one:1/" }],
    ["lost", { key: { data: hexToBytes(KEY) } }],
  ]);
  expect(JSON.parse(await run(...at, "get-missed-block-ranges"))).toEqual([{ end_block: 8, start_block: 5 }]);
  expect(JSON.parse(await run(...at, "get-ingress-public-key-records", "-s", "7", "-l"))).toEqual([
    {
      ingress_public_key: KEY,
      last_scanned_block: 0,
      lost: false,
      pubkey_expiry: 9,
      retired: true,
      start_block: 1,
    },
  ]);
  expect(requests.at(-1)).toMatchObject([
    "records",
    { startBlockAtLeast: 7n, shouldIncludeLostKeys: true, shouldIncludeRetiredKeys: false },
  ]);
});

test("includes the reason when the server rejects a request", async () => {
  const output = await run("--uri", server.uri.href, "--retry-seconds", "0", "new-keys");
  expect(output).toContain("the server is active");
  expect(await run("get-status")).toContain("pass --uri or set MC_URI");
});
