import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Client, Code, ConnectError, createClient, createRouterTransport } from "@connectrpc/connect";
import {
  AttestedClient,
  createDevelopmentRoot,
  evidenceVerifier,
  ownIdentity,
} from "@mobilecoin-ts/attestation";
import { utf8 } from "@mobilecoin-ts/crypto";
import { grpcTransport, requestChecks, silentLogger, startServer } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { afterAll, beforeAll, expect, test } from "vitest";
import { EnclaveError } from "../error.ts";
import {
  type EnclaveSite,
  enclaveProgram,
  quotingAt,
  ReportCache,
  SealedKeyFile,
  startOptionsAt,
} from "../index.ts";
import { echoEnclave } from "../testing/echo-declaration.ts";
import { attestationRefusal, attestedAuth } from "./index.ts";

const RESPONDER_ID = "echo.test:443";
const program = enclaveProgram(echoEnclave, new URL("../testing/echo-enclave.ts", import.meta.url));
const authority = createDevelopmentRoot({ now: new Date() });

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "echo-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

/** Starts a server in the same order as in production: the enclave, its evidence, then the listener. */
async function startEchoServer() {
  await using parts = new AsyncDisposableStack();
  const site: EnclaveSite = {
    kind: "worker",
    authority: await authority,
    sealFolder: join(directory, "seal"),
  };
  const enclave = parts.use(await program.start(startOptionsAt(site)));
  const { calls } = enclave;
  const keyFile = new SealedKeyFile(join(directory, "key"));
  const earlier = keyFile.read();
  keyFile.write(await calls.init({ responderId: RESPONDER_ID, sealedKey: earlier }));
  parts.use(await ReportCache.start({ enclave: calls, provider: quotingAt(site, enclave) }));
  const auth = attestedAuth({
    ...requestChecks({ chainId: "echo" }),
    context: "client_auth",
    accept: (request) => calls.clientAccept(request),
    log: silentLogger,
  });
  const server = await startServer({
    listen: new ServiceUri("consensusClient", "insecure-mc://127.0.0.1:0/"),
    logger: silentLogger,
    routes: (router) =>
      router.service(FogViewAPI, {
        auth,
        async query({ aad, channelId, data }) {
          try {
            return await calls.query({ aad, channelId, data });
          } catch (error) {
            throw attestationRefusal(error) ?? error;
          }
        },
      }),
  });
  parts.defer(() => server.close({ graceMs: 100 }));
  const transport = grpcTransport(server.uri, { chainId: "echo" });
  parts.defer(() => transport.close());
  const running = parts.move();
  return {
    api: createClient(FogViewAPI, transport),
    identity: ownIdentity(enclave.measurement!.mrEnclave),
    [Symbol.asyncDispose]: () => running.disposeAsync(),
  };
}

/** Sends a query to the enclave in a new session and returns the response. */
async function ask(
  {
    api,
    identity,
  }: { readonly api: Client<typeof FogViewAPI>; readonly identity: ReturnType<typeof ownIdentity> },
  question: string,
): Promise<Uint8Array> {
  const { root } = await authority;
  const client = new AttestedClient({
    responderId: RESPONDER_ID,
    verify: evidenceVerifier({ identities: [identity], root, time: () => new Date() }),
  });
  client.processAuthResponse((await api.auth({ data: client.authRequest() })).data);
  const { aad, channelId, data } = await api.query(client.encrypt(new Uint8Array(0), utf8(question)));
  return client.decrypt({ aad, channelId, data });
}

test("an enclave serves clients through its server and keeps its key across a restart", async () => {
  const responses: Uint8Array[] = [];
  for (const question of ["who?", "and now?"]) {
    await using server = await startEchoServer();
    const response = await ask(server, question);
    expect(response.subarray(32)).toEqual(utf8(question));
    responses.push(response.subarray(0, 32));
  }
  expect(responses[0]).toEqual(responses[1]);
});

test("requires attesting again for an unknown session, and rejects an invalid handshake", async () => {
  await using server = await startEchoServer();
  const stranger = { aad: new Uint8Array(0), channelId: new Uint8Array(64), data: new Uint8Array(32) };
  await expect(server.api.query(stranger)).rejects.toMatchObject({ code: Code.PermissionDenied });
  const rejection: unknown = await server.api
    .auth({ data: new Uint8Array(3) })
    .catch((error: unknown) => error);
  expect(rejection).toBeInstanceOf(ConnectError);
  expect(rejection).toMatchObject({
    code: Code.PermissionDenied,
    rawMessage: "client_auth: Permission denied",
  });
});

test("a handshake that a busy enclave has not examined can be retried", async () => {
  const auth = attestedAuth({
    context: "client_auth",
    checkChainId() {},
    authenticate() {},
    accept: () => Promise.reject(new EnclaveError("Busy", "the enclave is busy")),
    log: silentLogger,
  });
  const transport = createRouterTransport((router) => router.service(FogViewAPI, { auth }));
  await expect(createClient(FogViewAPI, transport).auth({})).rejects.toMatchObject({
    code: Code.Unavailable,
  });
});
