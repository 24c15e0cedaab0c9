import { once } from "node:events";
import { connect } from "node:http2";
import { buffer } from "node:stream/consumers";
import { Code, ConnectError } from "@connectrpc/connect";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { ReportAPI } from "@mobilecoin-ts/wire/gen/report_pb";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { requestChecks } from "../checks/request-checks.ts";
import { type RunningServer, startServer } from "./start-server.ts";

const JSON_TYPE = { "content-type": "application/json" };
const PROTOBUF = { "content-type": "application/x-protobuf", accept: "application/x-protobuf" };
const REPORTS = "/report.ReportAPI/GetReports";

let server: RunningServer;
/** The code with which the next `Ping` call fails. */
let failure: Code | undefined;
beforeAll(async () => {
  const { checkChainId } = requestChecks({ chainId: "local" });
  server = await startServer({
    listen: { host: "127.0.0.1", port: 0 },
    cors: { origins: ["https://wallet.example"] },
    routes(router) {
      router.service(ReportAPI, {
        getReports(_request, context) {
          checkChainId(context);
          return { signature: Uint8Array.of(0, 1, 0, 1) };
        },
      });
      router.service(Health, {
        ping({ data }, { requestHeader, responseHeader }) {
          if (failure !== undefined) throw new ConnectError("as asked", failure);
          responseHeader.append("set-cookie", "LEDGER=7; Path=/");
          responseHeader.append("set-cookie", "b=2");
          responseHeader.set("heard", `${requestHeader.get("cookie")} ${requestHeader.get("mark")}`);
          return { data };
        },
        async *watch() {},
      });
    },
  });
});
afterAll(() => server.close());

const post = (path: string, headers: Record<string, string>, body: string | Uint8Array<ArrayBuffer> = "") =>
  fetch(`http://127.0.0.1:${server.port}${path}`, { method: "POST", headers, body });
const hexOf = async (response: Response) => bytesToHex(new Uint8Array(await response.arrayBuffer()));

// The expected results are from 07 section 2.12.
describe.each(["", "/gw", "///gw"])("a call at %s/…", (prefix) => {
  test("gets a JSON response that includes default values", async () => {
    const response = await post(prefix + REPORTS, JSON_TYPE, "{}");
    expect([response.status, response.headers.get("content-type")]).toEqual([200, "application/json"]);
    expect(await response.text()).toBe('{"reports":[],"chain":[],"signature":"AAEAAQ=="}');
  });

  test("gets a protobuf response", async () => {
    const response = await post(prefix + REPORTS, PROTOBUF);
    expect([response.status, response.headers.get("content-type")]).toEqual([200, "application/x-protobuf"]);
    expect(await hexOf(response)).toBe("1a0400010001");
  });

  test("can specify a chain id", async () => {
    expect((await post(prefix + REPORTS, { ...PROTOBUF, "Chain-Id": "local" })).status).toBe(200);
    const rejected = await post(prefix + REPORTS, { ...PROTOBUF, "Chain-Id": "other" });
    expect(rejected.status).toBe(400);
    const text = Buffer.from("chain-id mismatch: 'local'");
    expect(await hexOf(rejected)).toBe(`080912${text.length.toString(16)}${text.toString("hex")}`);
    const asMetadata = await post(
      prefix + REPORTS,
      { ...JSON_TYPE, "Grpc-Metadata-Chain-Id": "other" },
      "{}",
    );
    expect(await asMetadata.json()).toEqual({ code: 9, message: "chain-id mismatch: 'local'", details: [] });
  });
});

test("passes cookies and metadata in both directions", async () => {
  const headers = { ...JSON_TYPE, cookie: "LEDGER=7", "grpc-metadata-mark": "x" };
  const response = await post("/grpc.health.v1.Health/Ping", headers, '{"data":"AQID"}');
  expect(await response.json()).toEqual({ data: "AQID" });
  expect(response.headers.getSetCookie()).toEqual(["LEDGER=7; Path=/", "b=2"]);
  expect(response.headers.get("grpc-metadata-heard")).toBe("LEDGER=7 x");
});

test("encodes the response according to the Accept header", async () => {
  const toProtobuf = await post(REPORTS, { ...JSON_TYPE, accept: "application/x-protobuf" }, "{}");
  expect(await hexOf(toProtobuf)).toBe("1a0400010001");
  const toJson = await post(REPORTS, { ...PROTOBUF, accept: "text/html, application/json;q=0.9" });
  expect(await toJson.json()).toMatchObject({ signature: "AAEAAQ==" });
});

test("treats a JSON call with Connect's version header as a Connect call", async () => {
  const connectCall = { ...JSON_TYPE, "connect-protocol-version": "1" };
  expect(await (await post(REPORTS, connectCall, "{}")).text()).toBe('{"signature":"AAEAAQ=="}');
  const rejected = await post(REPORTS, { ...connectCall, "chain-id": "other" }, "{}");
  expect(await rejected.json()).toMatchObject({ code: "failed_precondition" });
});

test("maps gRPC statuses to HTTP statuses", async () => {
  const found: Record<string, number> = {};
  for (const code of Object.values(Code)) {
    if (typeof code === "string") continue;
    failure = code;
    const response = await post("/gw/grpc.health.v1.Health/Ping", JSON_TYPE, "{}");
    expect(await response.json()).toEqual({ code, message: "as asked", details: [] });
    found[Code[code]] = response.status;
  }
  failure = undefined;
  expect(found).toEqual({
    Canceled: 499,
    Unknown: 500,
    InvalidArgument: 400,
    DeadlineExceeded: 504,
    NotFound: 404,
    AlreadyExists: 409,
    PermissionDenied: 403,
    ResourceExhausted: 429,
    FailedPrecondition: 400,
    Aborted: 409,
    OutOfRange: 400,
    Unimplemented: 501,
    Internal: 500,
    Unavailable: 503,
    DataLoss: 500,
    Unauthenticated: 401,
  });
});

test("rejects requests that are not unary calls", async () => {
  const notFound = { code: 5, message: "Not Found", details: [] };
  for (const path of [
    "/grpc.health.v1.Health/Watch",
    "/grpc.health.v1.Health/None",
    "/gw/none",
    `/a/gw${REPORTS}`,
  ]) {
    const response = await post(path, JSON_TYPE, "{}");
    expect([response.status, await response.json()]).toEqual([404, notFound]);
  }
  expect((await post(REPORTS, JSON_TYPE, "{")).status).toBe(400);
  expect((await post("/grpc.health.v1.Health/Ping", PROTOBUF, Uint8Array.of(0x0a, 9))).status).toBe(400);
  // A page from any origin can send these without a preflight request.
  expect((await post(REPORTS, { "content-type": "text/plain" }, "{}")).status).toBe(415);
});

test("allows listed origins to call with a sticky session cookie", async () => {
  const origin = "https://wallet.example";
  const response = await fetch(`http://127.0.0.1:${server.port}/gw${REPORTS}`, {
    method: "OPTIONS",
    headers: { origin, "access-control-request-method": "POST" },
  });
  const allowed = await post(`/gw${REPORTS}`, { ...JSON_TYPE, origin }, "{}");
  for (const { headers } of [response, allowed]) {
    expect(headers.get("access-control-allow-origin")).toBe(origin);
    expect(headers.get("access-control-allow-credentials")).toBe("true");
  }
  const other = await post(`/gw${REPORTS}`, { ...JSON_TYPE, origin: "https://other.example" }, "{}");
  expect(other.headers.get("access-control-allow-origin")).toBeNull();
});

test.each(["/gw", "///gw"])("serves %s/… over HTTP/2", async (prefix) => {
  const session = connect(`http://127.0.0.1:${server.port}`);
  const stream = session.request({ ":method": "POST", ":path": prefix + REPORTS, ...PROTOBUF });
  stream.end();
  const [headers] = await once(stream, "response");
  expect(headers[":status"]).toBe(200);
  expect((await buffer(stream)).toString("hex")).toBe("1a0400010001");
  session.close();
});
