import { Code } from "@connectrpc/connect";
import { MetricsRegistry } from "@mobilecoin-ts/service";
import { afterAll, beforeAll, expect, test } from "vitest";
import { SLOW_NUMBER } from "../testing/numbers-declaration.ts";
import { type NumbersEnclave, NumbersNetwork } from "../testing/numbers-service.ts";
import { type ClientQueries, singleStore } from "./client-queries.ts";

const SERVER = "server.test:443";
const network = new NumbersNetwork();
let enclave: NumbersEnclave;
let queries: ClientQueries;
beforeAll(async () => {
  enclave = await network.startEnclave(SERVER);
  await enclave.calls.keep({ numbers: [7] });
  queries = singleStore({ enclave: enclave.calls, service: "test", metrics: new MetricsRegistry() });
});
afterAll(() => network[Symbol.asyncDispose]());

const connect = () =>
  network.startClient(SERVER, { ...enclave, calls: { ...enclave.calls, clientAccept: queries.accept } });

test("encrypts a session's responses in query order, even if a later query finishes first", async () => {
  const client = await connect();
  const responses = await Promise.all([queries.query(client.ask(SLOW_NUMBER)), queries.query(client.ask(7))]);
  expect(responses.map((response) => client.read(response).join())).toEqual(["0,0", "1,0"]);
});

test("rejects a query for an unknown session", async () => {
  const unknown = { ...(await connect()).ask(7), channelId: new Uint8Array(3) };
  await expect(queries.query(unknown)).rejects.toMatchObject({ code: Code.PermissionDenied });
});

test("after a dropped query, the same message is accepted and a later one requires a new handshake", async () => {
  const client = await connect();
  const [dropped, later] = [client.ask(7), client.ask(8)];
  await expect(queries.query(dropped, AbortSignal.abort())).rejects.toMatchObject({ code: Code.Canceled });
  await expect(queries.query(later)).rejects.toMatchObject({ code: Code.PermissionDenied });
  expect(client.read(await queries.query(dropped))).toEqual([1, 0]);
});
