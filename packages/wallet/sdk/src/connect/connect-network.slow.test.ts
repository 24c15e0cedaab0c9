import { toBinary } from "@bufbuild/protobuf";
import { Code, ConnectError, createRouterTransport, type Interceptor } from "@connectrpc/connect";
import { AccountKey } from "@mobilecoin-ts/account";
import { txCodec } from "@mobilecoin-ts/transaction";
import { beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { SdkError } from "../error.ts";
import { fogKeysFor } from "../network/fog-keys.ts";
import { refusalOf } from "../network/http/http-response.ts";
import { parseViewKeys } from "../signing/view-keys.ts";
import { memoryStore } from "../store/memory-store.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../testing/memory-server.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { connectNetwork } from "./connect-network.ts";
import type { ConnectOptions } from "./connect-options.ts";
import type { EnclaveCheck } from "./enclave-check.ts";
import { httpTransport } from "./http-transport.ts";

const MOB = 10n ** 12n;
/** A transaction that nodes reject because of its fee. */
const tx = txCodec.decode(new Uint8Array(0));

let memory: MemoryFogNetwork;
let first: MemoryServer;
let second: MemoryServer;
let account: AccountKey;

beforeAll(async () => {
  memory = await MemoryFogNetwork.create();
  account = AccountKey.fromRootEntropy(
    new Uint8Array(32).fill(3),
    memory.reports.fogAt("insecure-fog://127.0.0.1:4"),
  );
  memory.fund(account.defaultSubaddress, new Array(12).fill(MOB));
});

beforeEach(async () => {
  first = await MemoryServer.start(memory);
  second = await MemoryServer.start(memory);
});

/** Connects to both servers, or to a subset of them. */
function connect(options: ConnectOptions = {}, servers = [first, second]) {
  const byPort = new Map(servers.map((server, i) => [i + 1, server]));
  return connectNetwork(networkOf(memory, byPort), {
    transport: ({ kind, port }) =>
      kind === "fogReport" ? memory.reports.transport : createRouterTransport(byPort.get(port)!.routes),
    ...options,
  });
}

/** Returns the number of transactions that were proposed to a server. */
const proposalsTo = ({ calls }: MemoryServer) => calls.filter((name) => name === "ClientTxPropose").length;

/** Returns the error with which a call rejects. */
async function rejectionOf(call: Promise<unknown>): Promise<SdkError> {
  const error = await call.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (error instanceof SdkError) return error;
  throw new Error("expected an SdkError", { cause: error });
}

const failWith = (code: Code, headers?: HeadersInit) => () => {
  throw new ConnectError("as asked", code, headers);
};

describe("the check of Fog ledger's output count", () => {
  const forRings = { minTxOutCount: 11n, minBlockCount: 1n };

  test("moves on to another node if the first one lacks the headers", async () => {
    const headers = vi.spyOn(memory, "readHeaders").mockReturnValueOnce([]).mockReturnValueOnce([]);
    onTestFinished(() => headers.mockRestore());
    await using connection = connect();
    expect(await connection.networkState(forRings)).toEqual(await memory.networkState());
    for (const { calls } of [first, second]) expect(calls).toContain("GetBlocks");
  });

  test("prefers a node outside Fog's domain, unless that node is down", async () => {
    using _ = vi.spyOn(Math, "random").mockReturnValue(0);
    const network = networkOf(
      memory,
      new Map([
        [1, first],
        [2, second],
      ]),
    );
    const rename = (uris: readonly string[], hosts: string[]) =>
      hosts.map((host, i) => uris[i]!.replace("127.0.0.1", host));
    await using connection = connectNetwork(
      {
        ...network,
        consensus: rename(network.consensus, ["node.prod.one.example", "node.prod.two.example"]),
        fogLedger: rename(network.fogLedger, ["fog.one.example"]),
      },
      { transport: ({ port }) => createRouterTransport((port === 1 ? first : second).routes) },
    );
    await connection.networkState(forRings);
    expect(first.calls).not.toContain("GetBlocks");
    second.onCall = failWith(Code.Unavailable);
    await connection.networkState(forRings);
    expect(first.calls).toContain("GetBlocks");
  });

  test("is skipped only if the node does not serve headers", async () => {
    await using connection = connect({}, [first]);
    first.onCall = (method) => method === "GetBlocks" && failWith(Code.Unimplemented)();
    expect(await connection.networkState(forRings)).toEqual(await memory.networkState());
    first.onCall = (method) => method === "GetBlocks" && failWith(Code.Unavailable)();
    await expect(connection.networkState(forRings)).rejects.toMatchObject({ retryable: true });
  });

  test.each([
    ["HTTP status 403", () => refusalOf(new Response(null, { status: 403 }))],
    ["HTTP status 404", () => refusalOf(new Response(null, { status: 404 }))],
    ["HTTP status 405", () => refusalOf(new Response(null, { status: 405 }))],
    ["PERMISSION_DENIED", async () => new ConnectError("access denied", Code.PermissionDenied)],
  ])("keeps the node and its session if a proxy rejects headers with %s", async (_, createError) => {
    const error = await createError();
    for (const server of [first, second]) {
      server.onCall = (method) => {
        if (method === "GetBlocks") throw error;
      };
    }
    const checks: EnclaveCheck[] = [];
    await using connection = connect({ onEnclave: (check) => checks.push(check) });
    for (let payment = 0; payment < 3; payment++) {
      await connection.prefetch({ addresses: [], chooseTombstone: (count) => count }).networkState(forRings);
      await connection.propose(tx);
    }
    expect(checks.filter(({ enclave }) => enclave === "consensus")).toHaveLength(1);
  });

  test("waits for a lagging node if the other node is down", async () => {
    const headers = vi.spyOn(memory, "readHeaders").mockReturnValueOnce([]).mockReturnValueOnce([]);
    onTestFinished(() => headers.mockRestore());
    second.onCall = failWith(Code.Unavailable);
    await using connection = connect();
    expect(await connection.networkState(forRings)).toEqual(await memory.networkState());
  });
});

describe("a network connection", () => {
  test("supports a wallet, and uses the same server for as long as it responds", async () => {
    await using connection = connect();
    await using wallet = await openWallet({ account, network: connection, store: memoryStore() });
    await wallet.sync();
    expect(wallet.snapshot.balance().total).toBe(12n * MOB);
    const payment = await wallet.pay({ to: account.subaddress(5n), amount: MOB / 2n });
    await payment.confirmed({ pollInterval: 5 });
    for (const method of ["Query", "CheckKeyImages", "ClientTxPropose"]) {
      expect([first, second].filter(({ calls }) => calls.includes(method))).toHaveLength(1);
    }
  });

  test("retries a read on another server when one fails", async () => {
    await using connection = connect();
    await connection.networkState();
    for (const server of [first, second]) server.onCall = failWith(Code.Unavailable);
    expect(await rejectionOf(connection.networkState())).toMatchObject({
      code: expect.stringMatching(/^(Fog|Node)Unavailable$/),
      retryable: true,
      data: { taken: "no" },
    });
    second.onCall = () => {};
    expect(await connection.networkState()).toEqual(await memory.networkState());
  });

  test.each([Code.ResourceExhausted, Code.Unavailable])(
    "retries a Fog query in a new session if an overloaded server rejects it with code %i",
    async (code) => {
      await using connection = connect({}, [first]);
      const query = () => connection.spentIn(new Uint8Array(32), 0n);
      await query();
      first.calls.length = 0;
      first.onCall = vi.fn().mockImplementationOnce(failWith(code));
      await query();
      expect(first.calls).toEqual(["CheckKeyImages", "Auth", "CheckKeyImages"]);
      first.onCall = failWith(code);
      expect(await rejectionOf(query())).toMatchObject({ code: "FogUnavailable", retryable: true });
    },
  );

  test("does not reuse the session of a canceled query", async () => {
    await using connection = connect({}, [first]);
    const stop = new AbortController();
    first.onCall = (method) => {
      if (method !== "GetOutputs" || stop.signal.aborted) return;
      stop.abort(new Error("stopped"));
      throw new ConnectError("dropped", Code.Canceled);
    };
    await expect(connection.provenTxOuts([0n], { signal: stop.signal })).rejects.toThrow("stopped");
    await connection.provenTxOuts([0n]);
    expect(first.calls).toEqual(["Auth", "GetOutputs", "Auth", "GetOutputs"]);
  });

  test("an idle sync exchanges at most 2 KB, with the spend key or without it", async () => {
    let bytes = 0;
    const counting: Interceptor = (next) => async (request) => {
      const response = await next(request);
      if (!request.stream) bytes += toBinary(request.method.input, request.message).length;
      if (!response.stream) bytes += toBinary(response.method.output, response.message).length;
      return response;
    };
    const transport = () => createRouterTransport(first.routes, { transport: { interceptors: [counting] } });
    await using network = connect({ transport }, [first]);
    await using wallet = await openWallet({ account, network, store: memoryStore() });
    await using watching = await openWallet({
      account: parseViewKeys(wallet.viewKeysFile()),
      network,
      store: memoryStore(),
    });
    for (const one of [wallet, watching]) {
      await one.sync();
      bytes = 0;
      await one.sync();
      expect(bytes).toBeGreaterThan(0);
      expect(bytes).toBeLessThanOrEqual(2000);
    }
  });

  test.each([403, 451])(
    "reports a bare HTTP %i as blocked access, not as bad credentials",
    async (status) => {
      const fetch = vi.fn(async (_url: unknown) => new Response("<html>", { status }));
      const credentials = () => ({ username: "ann", password: "secret" });
      await using connection = connect({ credentials, transport: (uri) => httpTransport(uri, { fetch }) });
      const blocked = {
        code: "ServiceUnavailable",
        retryable: false,
        message: expect.stringMatching(`HTTP status ${status}.*country.*contact the operator$`),
        data: { taken: "no" },
      };
      expect(await rejectionOf(connection.networkState())).toMatchObject(blocked);
      // No request is repeated, with new credentials or otherwise.
      const urls = fetch.mock.calls.map(([url]) => url);
      expect(urls).toEqual([...new Set(urls)]);
      expect(await rejectionOf(connection.propose(tx))).toMatchObject(blocked);
    },
  );

  test("proposes once to an attested node, and sends a repeated proposal to another node", async () => {
    await using connection = connect();
    const taken = { accepted: false, result: "TxFeeError" };
    first.onCall = failWith(Code.Unavailable);
    expect(await connection.propose(tx)).toMatchObject(taken);
    second.onCall = (method) => {
      if (method === "ClientTxPropose") throw new ConnectError("gone", Code.Unavailable);
    };
    const lost = { code: "NodeUnavailable", retryable: false, data: { taken: "unknown" } };
    expect(await rejectionOf(connection.propose(tx))).toMatchObject(lost);
    expect([proposalsTo(first), proposalsTo(second)]).toEqual([0, 2]);
    second.onCall = failWith(Code.Unavailable);
    const unreached = { code: "NodeUnavailable", retryable: true, data: { taken: "no" } };
    expect(await rejectionOf(connection.propose(tx))).toMatchObject(unreached);
    const abortError = await rejectionOf(connection.propose(tx, { signal: AbortSignal.abort() }));
    expect(abortError.data.taken).toBe("no");

    for (const server of [first, second]) server.onCall = () => {};
    const before = [proposalsTo(first), proposalsTo(second)].map((count) => count + 1);
    await connection.propose(tx);
    expect(await connection.propose(tx, { attempt: 1 })).toMatchObject(taken);
    expect([proposalsTo(first), proposalsTo(second)]).toEqual(before);
  });

  test.each([Code.PermissionDenied, Code.Unavailable])(
    "does not trust a node that claims to have lost the session of a proposal, and then fails with %i",
    async (code) => {
      await using connection = connect({}, [first]);
      let hasReceived = false;
      first.onCall = (method) => {
        if (hasReceived) throw new ConnectError("no", code);
        hasReceived = method === "ClientTxPropose";
        if (hasReceived) throw new ConnectError("unknown session", Code.PermissionDenied);
      };
      expect(await rejectionOf(connection.propose(tx))).toMatchObject({
        retryable: false,
        data: { taken: "unknown" },
      });
    },
  );

  test("proposes to another node after a rejection, if it compares nodes", async () => {
    await using connection = connect({ compareNodes: true });
    for (let i = 0; i < 2; i++) expect(await connection.propose(tx)).toMatchObject({ accepted: false });
    expect([proposalsTo(first), proposalsTo(second)]).toEqual([1, 1]);
  });

  test("returns to a node that rejected a proposal if the other one denies all calls", async () => {
    await using connection = connect({ compareNodes: true });
    second.onCall = failWith(Code.Unauthenticated);
    for (let i = 0; i < 3; i++) expect(await connection.propose(tx)).toMatchObject({ result: "TxFeeError" });
    expect(proposalsTo(first)).toBe(3);
  });

  test("requests credentials lazily, and refreshes them if a service rejects them", async () => {
    let valid = "1";
    first.onCall = (_method, { requestHeader }) => {
      if (requestHeader.get("authorization") === `Basic ${btoa(`ann:${valid}`)}`) return;
      throw new ConnectError("Expired user authorization token", Code.Unauthenticated);
    };
    const requested: string[] = [];
    const credentials = (service: string) => {
      requested.push(service);
      return { username: "ann", password: valid };
    };
    await using connection = connect({ credentials }, [first]);
    expect(requested).toEqual([]);
    await connection.networkState();
    await connection.propose(tx);
    expect(requested.sort()).toEqual(["consensus", "fogLedger"]);
    const handshakes = () => first.calls.filter((name) => name === "Auth").length;
    const before = handshakes();
    valid = "2";
    // The session survives, so the rejected message is accepted when it is resent.
    expect(await connection.propose(tx)).toMatchObject({ result: "TxFeeError" });
    expect([requested.length, handshakes()]).toEqual([3, before]);
  });

  test("recovers from a failed credentials callback, and does not send empty credentials", async () => {
    const headers = new Set<string | null>();
    first.onCall = (_method, { requestHeader }) => void headers.add(requestHeader.get("authorization"));
    let isOnline = false;
    const credentials = async () => {
      if (!isOnline) throw new Error("offline");
      return { username: "", password: "" };
    };
    await using connection = connect({ credentials }, [first]);
    expect(await rejectionOf(connection.provenTxOuts([0n]))).toMatchObject({
      code: "Unauthenticated",
      message: expect.stringMatching(/callback failed: offline$/),
      retryable: true,
    });
    isOnline = true;
    await connection.networkState();
    expect([...headers]).toEqual([null]);
  });

  test("reports each failure with its fix", async () => {
    await using connection = connect({}, [first]);
    first.onCall = failWith(Code.Unauthenticated);
    expect(await rejectionOf(connection.provenTxOuts([0n]))).toMatchObject({
      code: "Unauthenticated",
      message:
        "Fog ledger at insecure-fog-ledger://127.0.0.1:1/ rejected the credentials: as asked; sign in again",
      retryable: false,
      data: { service: "fogLedger", uri: "insecure-fog-ledger://127.0.0.1:1/" },
    });
    first.onCall = failWith(Code.Unimplemented);
    expect(await rejectionOf(connection.provenTxOuts([0n]))).toMatchObject({
      code: "OutdatedClient",
      retryable: false,
    });
    first.onCall = failWith(Code.ResourceExhausted, { "retry-after": "60" });
    const limited = await rejectionOf(connection.provenTxOuts([0n]));
    expect(limited).toMatchObject({ code: "RateLimited", retryable: true });
    expect(limited.data.retryAfterMs).toBeGreaterThan(50_000);
    // The client sends no requests until the server's retry delay has passed.
    const count = first.calls.length;
    expect((await rejectionOf(connection.provenTxOuts([0n]))).code).toBe("RateLimited");
    expect(first.calls).toHaveLength(count);
  });

  test("trusts the enclaves in the network description, on any server", async () => {
    const other = await MemoryServer.start(memory, 7);
    const network = networkOf(memory, new Map([[1, first]]));
    const transport = ({ port }: { readonly port: number }) =>
      createRouterTransport((port === 1 ? first : other).routes);
    const found =
      other.identity.kind === "mrEnclave" ? Buffer.from(other.identity.mrEnclave).toString("hex") : "";
    const uris = network.fogLedger.map((uri) => uri.replace(":1/", ":2/"));
    await using deceived = connectNetwork({ ...network, fogLedger: uris }, { transport });
    const error = await rejectionOf(deceived.provenTxOuts([0n]));
    expect(error).toMatchObject({
      code: "AttestationRefused",
      retryable: false,
      data: { found: `MRENCLAVE ${found}` },
    });
    expect(error.message).toMatch(/^Fog ledger at .* found MRENCLAVE [0-9a-f]{64}, expected [0-9a-f]{64};/);
    // During a rolling upgrade, the random choice may start with a server that is not trusted yet.
    vi.spyOn(Math, "random").mockReturnValueOnce(0).mockReturnValueOnce(0).mockReturnValueOnce(0);
    await using connection = connectNetwork(
      { ...network, fogLedger: [...uris, ...network.fogLedger] },
      { transport },
    );
    expect(await connection.provenTxOuts([0n])).toHaveLength(1);
  });

  describe.each([
    ["behind", "2001-01-01"],
    ["ahead", "2101-01-01"],
  ])("with a clock that is %s", (clock, now) => {
    const setClock = () => {
      vi.setSystemTime(now);
      onTestFinished(() => void vi.useRealTimers());
    };

    test("rejects every service and Fog report, and names the clock", async () => {
      await using connection = connect();
      await using wallet = await openWallet({ account, network: connection, store: memoryStore() });
      setClock();
      const calls = [
        ["AttestationRefused", () => connection.propose(tx)],
        ["AttestationRefused", () => connection.provenTxOuts([0n])],
        ["AttestationRefused", () => wallet.sync()],
        ["FogKeyUnavailable", () => fogKeysFor([account.defaultSubaddress], connection, 1n, 2n)],
      ] as const;
      for (const [code, call] of calls) {
        const error = await rejectionOf(call());
        expect(error).toMatchObject({ code, data: { clock } });
        expect(error.message).toContain("this device's clock may be wrong");
        expect(error.message).not.toMatch(/trusted|update/);
      }
      expect(proposalsTo(first) + proposalsTo(second)).toBe(0);
    });

    test("does not blame the clock for an untrusted enclave or another Fog authority", async () => {
      const other = await MemoryServer.start(memory, 7);
      await using connection = connect({
        transport: ({ kind }) =>
          kind === "fogReport" ? memory.reports.transport : createRouterTransport(other.routes),
      });
      const stranger = account.withFog({
        ...account.fog!,
        authoritySpki: Uint8Array.of(1),
      }).defaultSubaddress;
      setClock();
      const untrusted = await rejectionOf(connection.provenTxOuts([0n]));
      expect(untrusted.message).toContain("is not running a trusted enclave: found MRENCLAVE");
      const unendorsed = await rejectionOf(fogKeysFor([stranger], connection, 1n, 2n));
      expect(unendorsed.message).toContain("does not endorse");
      expect([untrusted.data.clock, unendorsed.data.clock]).toEqual([undefined, undefined]);
    });
  });

  test("reports which enclaves passed attestation, and why others failed", async () => {
    const other = await MemoryServer.start(memory, 7);
    const network = networkOf(memory, new Map([[1, first]]));
    const checks: EnclaveCheck[] = [];
    const transport: ConnectOptions["transport"] = ({ kind }) =>
      kind === "fogReport" ? memory.reports.transport : createRouterTransport(first.routes);
    await using connection = connectNetwork(network, { transport, onEnclave: (check) => checks.push(check) });
    await connection.provenTxOuts([0n]);
    const { identity } = first;
    expect(checks).toMatchObject([
      {
        enclave: "fogLedger",
        uri: "insecure-fog-ledger://127.0.0.1:1/",
        root: "development",
        trusted: [identity],
        outcome: { isProven: true, proof: { identity, productId: 1, securityVersion: 10 } },
      },
    ]);
    (await connection.fogResolver([account.defaultSubaddress], 5n)).resolve(account.defaultSubaddress);
    expect(checks.at(-1)).toMatchObject({ enclave: "fogIngest", outcome: { isProven: true } });

    await using deceived = connectNetwork(network, {
      transport: () => createRouterTransport(other.routes),
      onEnclave: (check) => checks.push(check),
    });
    await rejectionOf(deceived.provenTxOuts([0n]));
    expect(checks.at(-1)?.outcome).toMatchObject({
      isProven: false,
      refusal: { code: "Identity", step: "identity", found: expect.stringMatching(/^MRENCLAVE /) },
    });
  });

  test("rejects pending calls when it is closed, and can be closed twice", async () => {
    const connection = connect({}, [first]);
    first.onCall = failWith(Code.Unavailable);
    const waiting = rejectionOf(connection.networkState());
    await connection.close();
    await connection.close();
    expect((await waiting).message).toBe("the connection to the network memory was closed");
    first.onCall = () => {};
    expect((await rejectionOf(connection.provenTxOuts([0n]))).code).toBe("ServiceUnavailable");
    expect((await rejectionOf(connection.fogResolver([account.defaultSubaddress], 5n))).code).toBe(
      "ServiceUnavailable",
    );
  });
});

test.each([
  [Code.Canceled, {}],
  [Code.ResourceExhausted, { code: "ERR_HTTP2_STREAM_ERROR" }],
  [Code.PermissionDenied, { code: "ERR_HTTP2_STREAM_ERROR" }],
  [Code.Unavailable, { code: "EHOSTUNREACH", syscall: "read" }],
])("a lost response with code %i repeats a read without cookies, but not a proposal", async (code, cause) => {
  const toLose = new Set(["GetTxOuts", "ClientTxPropose"]);
  const lose: Interceptor = (next) => async (request) => {
    const response = await next(request);
    if (!toLose.delete(request.method.name)) return response;
    throw new ConnectError("lost", code, undefined, undefined, Object.assign(new Error(), cause));
  };
  const clearCookies = vi.fn();
  const transport = () => ({
    ...createRouterTransport(first.routes, { transport: { interceptors: [lose] } }),
    clearCookies,
  });
  await using connection = connect({ transport }, [first]);
  expect(await connection.txOutIndex(account.defaultSubaddress.viewPublicKey)).toBeUndefined();
  expect(clearCookies).toHaveBeenCalledOnce();
  expect(await rejectionOf(connection.propose(tx))).toMatchObject({ data: { taken: "unknown" } });
  expect(proposalsTo(first)).toBe(1);
});
