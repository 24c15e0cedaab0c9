import { toBinary } from "@bufbuild/protobuf";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { f, message, ServiceUri } from "@mobilecoin-ts/wire";
import { BlockchainAPI, LastBlockInfoResponseSchema } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { FogBlockAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { afterEach, expect, test, vi } from "vitest";
import { httpTransport } from "./http-transport.ts";

const uri = new ServiceUri("consensusClient", "mc://ann:secret@node.test/");
const statusCodec = message<{ readonly code: number; readonly message: string }>("Status", {
  code: f.uint32(1),
  message: f.string(2),
});
const status = (code: Code, text: string) => new Uint8Array(statusCodec.encode({ code, message: text }));
const RESPONSE_BODY = new Uint8Array(
  toBinary(LastBlockInfoResponseSchema, {
    $typeName: "consensus_common.LastBlockInfoResponse",
    index: 6n,
    mobMinimumFee: 5n,
    minimumFees: {},
    networkBlockVersion: 4,
  }),
);

/** Returns a client whose requests are handled by a function, and the list of its requests. */
function clientOf(respond: (request: Request, init: RequestInit) => Response | Promise<Response>) {
  const transport = httpTransport(uri, {
    maxResponseBytes: 1000,
    fetch: async (url, init = {}) => respond(new Request(url, init), init),
  });
  return { transport, client: createClient(BlockchainAPI, transport) };
}

afterEach(() => void vi.unstubAllGlobals());

test("sends requests in the format of the mobile SDKs, and retains cookies until the session ends", async () => {
  const cookies: (string | null)[] = [];
  const { transport, client } = clientOf(async ({ url, method, headers }) => {
    expect([method, url]).toEqual([
      "POST",
      "https://node.test/gw/consensus_common.BlockchainAPI/GetLastBlockInfo",
    ]);
    expect(headers.get("content-type")).toBe("application/x-protobuf");
    expect(headers.get("authorization")).toBe(`Basic ${btoa("ann:secret")}`);
    cookies.push(headers.get("cookie"));
    return new Response(RESPONSE_BODY, { headers: { "set-cookie": "route=7; Path=/" } });
  });
  expect(await client.getLastBlockInfo({})).toMatchObject({ index: 6n });
  await client.getLastBlockInfo({});
  transport.clearCookies();
  await client.getLastBlockInfo({});
  expect(cookies).toEqual([null, "route=7", null]);
});

test.each([
  [
    "an error from the service",
    403,
    status(Code.PermissionDenied, "no session"),
    Code.PermissionDenied,
    "no session",
  ],
  ["a proxy's bare 403", 403, "<html>", Code.FailedPrecondition, "HTTP status 403"],
  ["a proxy's bare 401", 401, "", Code.Unauthenticated, "HTTP status 401"],
  [
    "a gateway without the method",
    404,
    status(Code.NotFound, "Not Found"),
    Code.Unimplemented,
    "HTTP status 404",
  ],
  ["a gateway that reaches no server", 502, "", Code.Unavailable, "HTTP status 502"],
  [
    "an HTML page instead of a response",
    200,
    "<html>",
    Code.DataLoss,
    /^the response is not a valid LastBlockInfoResponse/,
  ],
  [
    "an oversized response",
    200,
    new Uint8Array(1001),
    Code.ResourceExhausted,
    "the response exceeds the limit of 1000 bytes",
  ],
])("classifies %s", async (_, httpStatus, body, code, rawMessage) => {
  const { client } = clientOf(() => new Response(body, { status: httpStatus }));
  const error = await client.getLastBlockInfo({}).catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(ConnectError);
  expect(error).toMatchObject({ code, rawMessage: expect.stringMatching(rawMessage) });
});

test("a rate-limit response specifies a retry delay, which defaults to one second", async () => {
  const { client } = clientOf(() => new Response("", { status: 429 }));
  const error = ConnectError.from(await client.getLastBlockInfo({}).catch((reason: unknown) => reason));
  expect([error.code, error.metadata.get("retry-after")]).toEqual([Code.ResourceExhausted, "1"]);
});

test("a call to an unresponsive server times out", async () => {
  const { transport, client } = clientOf(
    (_, { signal }) =>
      new Promise((_resolve, reject) => signal?.addEventListener("abort", () => reject(signal.reason))),
  );
  await expect(client.getLastBlockInfo({}, { timeoutMs: 1 })).rejects.toMatchObject({
    code: Code.DeadlineExceeded,
  });
  const waiting = client.getLastBlockInfo({});
  transport.close();
  const closed = { code: Code.Unavailable, rawMessage: "the connection to mc://node.test:443/ was closed" };
  await expect(waiting).rejects.toMatchObject(closed);
  await expect(client.getLastBlockInfo({})).rejects.toMatchObject(closed);
});

test("lets the browser send cookies, unless the server does not allow them", async () => {
  // Like a browser, prevent scripts from setting cookies.
  vi.stubGlobal(
    "Request",
    class extends Request {
      override readonly headers = new Headers();
    },
  );
  const modes: (RequestCredentials | undefined)[] = [];
  let takesCookies = true;
  const browser = () =>
    clientOf((_, { credentials }) => {
      modes.push(credentials);
      if (credentials === "include" && !takesCookies) throw new TypeError("Failed to fetch");
      return new Response(RESPONSE_BODY);
    }).client;
  const first = browser();
  await first.getLastBlockInfo({});
  await first.getLastBlockInfo({});
  takesCookies = false;
  const second = browser();
  await second.getLastBlockInfo({});
  await second.getLastBlockInfo({});
  expect(modes).toEqual(["include", "include", "include", "same-origin", "same-origin"]);
});

test.each([301, 302, 303, 307, 308])(
  "a %i redirect fails the call and is not followed",
  async (httpStatus) => {
    const modes: RequestRedirect[] = [];
    const { client } = clientOf(({ redirect }) => {
      modes.push(redirect);
      // The body must not make the call look rejected: the server may have processed it.
      const body = status(Code.Unauthenticated, "moved");
      return new Response(body, { status: httpStatus, headers: { location: "https://other.test/" } });
    });
    await expect(client.getLastBlockInfo({})).rejects.toMatchObject({
      code: Code.Unavailable,
      rawMessage: expect.stringContaining("redirect"),
    });
    expect(modes).toEqual(["manual"]);
  },
);

test("a redirect that the browser hides fails the call", async () => {
  const { client } = clientOf(() =>
    Object.defineProperty(Response.error(), "type", { value: "opaqueredirect" }),
  );
  await expect(client.getLastBlockInfo({})).rejects.toMatchObject({
    code: Code.Unavailable,
    rawMessage: expect.stringContaining("redirect"),
  });
});

test("a custom fetch is called without a receiver, as the fetch of browsers and workerd requires", async () => {
  const fetch = vi.fn(async () => new Response(RESPONSE_BODY));
  await createClient(BlockchainAPI, httpTransport(uri, { fetch })).getLastBlockInfo({});
  expect(fetch.mock.contexts).toEqual([undefined]);
});

test.each([
  [401, "route=1"],
  [502, null],
  [503, null],
  [504, null],
])("after HTTP status %i, the cookie is %s", async (status, expected) => {
  const cookies: (string | null)[] = [];
  const { client } = clientOf(({ headers }) => {
    cookies.push(headers.get("cookie"));
    return new Response(null, {
      status: cookies.length === 2 ? status : 200,
      headers: { "set-cookie": "route=1" },
    });
  });
  await client.getLastBlockInfo({});
  await expect(client.getLastBlockInfo({})).rejects.toThrow(String(status));
  await client.getLastBlockInfo({});
  expect(cookies).toEqual([null, "route=1", expected]);
});

test("names CORS and the gateway only in a browser, and only until the server has responded", async () => {
  const respond = vi.fn<() => Promise<Response>>().mockRejectedValue(new TypeError("Failed to fetch"));
  const { client } = clientOf(respond);
  await expect(client.getLastBlockInfo({})).rejects.toThrow("speaks only gRPC");
  // Browsers remove the cookie header from a request.
  vi.stubGlobal(
    "Request",
    class {
      readonly headers = new Headers();
    },
  );
  await expect(client.getLastBlockInfo({})).rejects.toThrow(/CORS.*mobilecoin gateway/);
  respond.mockResolvedValueOnce(new Response(RESPONSE_BODY));
  await client.getLastBlockInfo({});
  await expect(client.getLastBlockInfo({})).rejects.toThrow(/Failed to fetch$/);
});

test("limits a response's size by its method, and counts its fields before decoding it", async () => {
  const serving = (body: Uint8Array<ArrayBuffer>) =>
    httpTransport(uri, { fetch: async () => new Response(body) });
  const tooLarge = { code: Code.ResourceExhausted };
  // One unknown field of 4 MiB.
  const long = new Uint8Array(5 + 2 ** 22);
  long.set([0x7a, 0x80, 0x80, 0x80, 0x02]);
  await expect(createClient(ReportAPI, serving(long)).getReports({})).rejects.toMatchObject(tooLarge);
  expect((await createClient(FogBlockAPI, serving(long)).getBlocks({})).blocks).toEqual([]);

  const dense = new Uint8Array(2 ** 20).map((_, i) => (i % 2 === 0 ? 0x0a : 0));
  await expect(createClient(ReportAPI, serving(dense)).getReports({})).rejects.toMatchObject(tooLarge);
  await expect(createClient(FogBlockAPI, serving(dense)).getBlocks({})).rejects.toMatchObject(tooLarge);
});
