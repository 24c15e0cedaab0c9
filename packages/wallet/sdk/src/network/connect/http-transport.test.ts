import { toBinary } from "@bufbuild/protobuf";
import { Code, ConnectError, createClient } from "@connectrpc/connect";
import { f, message, ServiceUri } from "@mobilecoin-ts/wire";
import { BlockchainAPI, LastBlockInfoResponseSchema } from "@mobilecoin-ts/wire/gen/consensus_common_pb";
import { afterEach, expect, test, vi } from "vitest";
import { httpTransport } from "./http-transport.ts";

const uri = new ServiceUri("consensusClient", "mc://ann:secret@node.test/");
const statusCodec = message<{ readonly code: number; readonly message: string }>("Status", {
  code: f.uint32(1),
  message: f.string(2),
});
const status = (code: Code, text: string) => new Uint8Array(statusCodec.encode({ code, message: text }));
const ANSWER = new Uint8Array(
  toBinary(LastBlockInfoResponseSchema, {
    $typeName: "consensus_common.LastBlockInfoResponse",
    index: 6n,
    mobMinimumFee: 5n,
    minimumFees: {},
    networkBlockVersion: 4,
  }),
);

/** A client whose requests are answered by a function, and the requests. */
function clientOf(answer: (request: Request, init: RequestInit) => Response | Promise<Response>) {
  const transport = httpTransport(uri, {
    maxResponseBytes: 1000,
    fetch: async (url, init = {}) => answer(new Request(url, init), init),
  });
  return { transport, client: createClient(BlockchainAPI, transport) };
}

afterEach(() => void vi.unstubAllGlobals());

test("a call is a request as phones make it, and keeps its cookies until the session ends", async () => {
  const cookies: (string | null)[] = [];
  const { transport, client } = clientOf(async ({ url, method, headers }) => {
    expect([method, url]).toEqual([
      "POST",
      "https://node.test/gw/consensus_common.BlockchainAPI/GetLastBlockInfo",
    ]);
    expect(headers.get("content-type")).toBe("application/x-protobuf");
    expect(headers.get("authorization")).toBe(`Basic ${btoa("ann:secret")}`);
    cookies.push(headers.get("cookie"));
    return new Response(ANSWER, { headers: { "set-cookie": "route=7; Path=/" } });
  });
  expect(await client.getLastBlockInfo({})).toMatchObject({ index: 6n });
  await client.getLastBlockInfo({});
  transport.clearCookies();
  await client.getLastBlockInfo({});
  expect(cookies).toEqual([null, "route=7", null]);
});

test.each([
  [
    "the service's own refusal",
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
  ["a page in place of an answer", 200, "<html>", Code.DataLoss, /^the answer is no LastBlockInfoResponse/],
  [
    "too long an answer",
    200,
    new Uint8Array(1001),
    Code.ResourceExhausted,
    "the answer has more than 1000 bytes",
  ],
])("%s is told apart", async (_, httpStatus, body, code, rawMessage) => {
  const { client } = clientOf(() => new Response(body, { status: httpStatus }));
  const error = await client.getLastBlockInfo({}).catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(ConnectError);
  expect(error).toMatchObject({ code, rawMessage: expect.stringMatching(rawMessage) });
});

test("whoever has had too many requests says for how long, or a second", async () => {
  const { client } = clientOf(() => new Response("", { status: 429 }));
  const error = ConnectError.from(await client.getLastBlockInfo({}).catch((reason: unknown) => reason));
  expect([error.code, error.metadata.get("retry-after")]).toEqual([Code.ResourceExhausted, "1"]);
});

test("a server that does not answer costs no more than the time that a call has", async () => {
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

test("a browser keeps the cookies, unless the server takes none", async () => {
  // As browsers do: programs may set no cookie.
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
      return new Response(ANSWER);
    }).client;
  const first = browser();
  await first.getLastBlockInfo({});
  await first.getLastBlockInfo({});
  takesCookies = false;
  const second = browser();
  await second.getLastBlockInfo({});
  await second.getLastBlockInfo({});
  expect(modes).toEqual(["include", "include", "include", "omit", "omit"]);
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
  const fetch = vi.fn(async () => new Response(ANSWER));
  await createClient(BlockchainAPI, httpTransport(uri, { fetch })).getLastBlockInfo({});
  expect(fetch.mock.contexts).toEqual([undefined]);
});
