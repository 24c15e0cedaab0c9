import { createServer, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import {
  type Collateral,
  createDevelopmentRoot,
  SimulatedQuotingEnclave,
  simulatedMeasurement,
  simulatedReportBody,
} from "@mobilecoin-ts/attestation";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { collateralAnswers } from "../testing/collateral-answers.ts";
import { GramineQuotingProvider } from "./gramine-quoting-provider.ts";
import { PcsCollateralProvider } from "./pcs-collateral-provider.ts";

type Reply = (response: ServerResponse) => void;

const report = simulatedReportBody({
  ...simulatedMeasurement(new Uint8Array(32), 1),
  productId: 1,
  securityVersion: 1,
  reportData: new Uint8Array(64),
});
const PAST = "Fri, 31 Dec 1999 23:59:59 GMT";
let quote: Uint8Array;
let collateral: Collateral;
let server: Server;
let url: string;
let requests: string[];
let responses: Record<string, Reply>;

const respond =
  (body: Uint8Array | string, headers: Readonly<Record<string, string>> = {}): Reply =>
  (response) =>
    void response.writeHead(200, headers).end(body);

beforeAll(async () => {
  const authority = await createDevelopmentRoot({ now: new Date() });
  const quoting = new SimulatedQuotingEnclave({ authority, now: () => new Date() });
  ({ quote, collateral } = await quoting.quote(report));
  server = createServer((request, response) => {
    requests.push(request.url ?? "");
    const path =
      (request.url ?? "").split("?")[0]?.replace(/^(\/proxy)?\/sgx\/certification\/v4\//, "") ?? "";
    const found = responses[path];
    if (found === undefined) response.writeHead(404).end();
    else found(response);
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
});
afterAll(() => {
  server.closeAllConnections();
  server.close();
});
beforeEach(() => {
  requests = [];
  responses = Object.fromEntries(
    Object.entries(collateralAnswers(collateral)).map(([path, { body, headers }]) => [
      path,
      respond(body, headers),
    ]),
  );
});

describe("collateral from a service", () => {
  test("matches the quote's platform", async () => {
    expect(await new PcsCollateralProvider({ url }).collateral(quote)).toEqual(collateral);
    expect(requests.sort()).toEqual([
      "/sgx/certification/v4/pckcrl?ca=processor&encoding=der",
      "/sgx/certification/v4/qe/identity",
      "/sgx/certification/v4/rootcacrl",
      "/sgx/certification/v4/tcb?fmspc=dec0de000001",
    ]);
  });

  test.each([
    ["as in a PCCS configuration", "sgx/certification/v4/"],
    ["behind a proxy path", "proxy//"],
  ])("is fetched from a URL with a path, %s", async (_, path) => {
    await new PcsCollateralProvider({ url: `${url}${path}` }).collateral(quote);
    const prefix = path.startsWith("proxy") ? "/proxy" : "";
    expect(requests).toContain(`${prefix}/sgx/certification/v4/qe/identity`);
    expect(requests).toHaveLength(4);
  });

  test("may carry its chains in the legacy header", async () => {
    const { body, headers } = collateralAnswers(collateral).tcb!;
    const chain = headers["TCB-Info-Issuer-Chain"]!;
    responses.tcb = respond(body, { "SGX-TCB-Info-Issuer-Chain": chain });
    expect(await new PcsCollateralProvider({ url }).collateral(quote)).toEqual(collateral);
  });

  test("includes the root CRL from the configured URL, which may serve DER", async () => {
    const provider = new PcsCollateralProvider({ url, rootCrlUrl: `${url}root.der` });
    responses["/root.der"] = respond(collateral.rootCaCrl);
    expect((await provider.collateral(quote)).rootCaCrl).toEqual(collateral.rootCaCrl);
  });

  test.each<[string, string, Reply, string]>([
    ["fails", "tcb", (response) => void response.writeHead(500).end(), "status 500"],
    ["returns no chain", "tcb", respond("{}"), "TCB-Info-Issuer-Chain"],
    [
      "returns a malformed chain",
      "tcb",
      respond("{}", { "TCB-Info-Issuer-Chain": "%zz" }),
      "returned a malformed",
    ],
    ["returns an invalid CRL", "rootcacrl", respond("no list"), "invalid revocation list"],
    ["returns too much data", "qe/identity", respond(new Uint8Array(2 << 20)), "longer than"],
    ["drops the connection", "pckcrl", (response) => void response.destroy(), "cannot fetch collateral"],
    ["does not know the platform", "tcb", (response) => void response.writeHead(404).end(), "registered"],
  ])("is rejected if the service %s (%s)", async (_, path, tampered, message) => {
    responses[path] = tampered;
    await expect(new PcsCollateralProvider({ url }).collateral(quote)).rejects.toMatchObject({
      name: "EnclaveError",
      code: "Collateral",
      message: expect.stringContaining(message),
    });
  });
});

test.each<[string, Reply, number | undefined]>([
  ["busy", (response) => void response.writeHead(503).end(), 0],
  [
    "busy for a number of seconds",
    (response) => void response.writeHead(429, { "retry-after": "7" }).end(),
    7000,
  ],
  ["busy until a past date", (response) => void response.writeHead(503, { "retry-after": PAST }).end(), 0],
  ["disconnected", (response) => void response.destroy(), 0],
  ["denying access", (response) => void response.writeHead(401, { "retry-after": "7" }).end(), undefined],
])("a service that is %s yields the right retry delay", async (_, tampered, retryAfterMs) => {
  responses["qe/identity"] = tampered;
  await expect(new PcsCollateralProvider({ url }).collateral(quote)).rejects.toMatchObject({ retryAfterMs });
});

test("a Retry-After date in the future delays the retry until then", async () => {
  const then = new Date(Date.now() + 3_600_000).toUTCString();
  responses.tcb = (response) => void response.writeHead(503, { "retry-after": then }).end();
  const requesting = new PcsCollateralProvider({ url }).collateral(quote);
  const { retryAfterMs } = await requesting.then(
    () => expect.unreachable(),
    (error) => error,
  );
  expect(retryAfterMs).toBeGreaterThan(3_000_000);
  expect(retryAfterMs).toBeLessThanOrEqual(3_600_000);
});

describe("the quote of an enclave on hardware", () => {
  const service = () => new PcsCollateralProvider({ url });

  test("comes with its collateral", async () => {
    const provider = new GramineQuotingProvider({
      enclave: { quote: async () => quote },
      collateral: service(),
    });
    expect(await provider.quote(report)).toEqual({ quote, collateral });
  });

  test("is rejected if it covers a different report", async () => {
    const provider = new GramineQuotingProvider({
      enclave: { quote: async () => quote },
      collateral: service(),
    });
    await expect(provider.quote(new Uint8Array(384))).rejects.toMatchObject({ code: "Evidence" });
    expect(requests).toEqual([]);
  });
});
