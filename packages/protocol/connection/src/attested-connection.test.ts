import { Code, ConnectError, createClient, createRouterTransport } from "@connectrpc/connect";
import {
  AttestedEndpoint,
  createDevelopmentRoot,
  evidenceVerifier,
  ownIdentity,
  SimulatedQuotingEnclave,
  simulatedMeasurement,
  simulatedPlatform,
} from "@mobilecoin-ts/attestation";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { expect, test } from "vitest";
import { AttestedConnection } from "./attested-connection.ts";

const RESPONDER_ID = "view.test:443";

/** Creates a service with its own `Auth` RPC and an enclave that echoes requests. */
async function startEcho() {
  const authority = await createDevelopmentRoot({ now: new Date() });
  const { root } = authority;
  const measurement = simulatedMeasurement(new Uint8Array(32).fill(1), 1);
  const platform = simulatedPlatform({ ...measurement, productId: 1, securityVersion: 1, root });
  const start = async (): Promise<AttestedEndpoint> => {
    const endpoint = new AttestedEndpoint({ platform, clientResponderId: RESPONDER_ID });
    const { report, contents } = endpoint.newReport();
    const quoting = new SimulatedQuotingEnclave({ authority, now: () => new Date() });
    endpoint.cacheEvidence({ ...(await quoting.quote(report)), reportData: contents });
    return endpoint;
  };
  const server = {
    enclave: await start(),
    handshakes: 0,
    async restart() {
      server.enclave = await start();
    },
  };
  const transport = createRouterTransport(({ service }) => {
    service(FogViewAPI, {
      auth({ data }) {
        server.handshakes++;
        return { data: server.enclave.clientAccept(data).response };
      },
      query({ aad, channelId, data }) {
        try {
          const plaintext = server.enclave.clientDecrypt({ aad, channelId, data });
          return server.enclave.clientEncrypt(channelId, aad, plaintext);
        } catch {
          throw new ConnectError("Permission Denied (attestation)", Code.PermissionDenied);
        }
      },
    });
  });
  const api = createClient(FogViewAPI, transport);
  const connection = new AttestedConnection({
    transport,
    responderId: RESPONDER_ID,
    verify: evidenceVerifier({
      identities: [ownIdentity(platform.mrEnclave)],
      root,
      time: () => new Date(),
    }),
    auth: (request, options) => api.auth(request, options),
  });
  const echo = (byte: number) =>
    connection.ask({ plaintext: Uint8Array.of(byte) }, (message, options) => api.query(message, options));
  return { server, connection, echo };
}

test("reuses one session, and opens a new one if the server has lost it", async () => {
  const { server, connection, echo } = await startEcho();
  expect(await Promise.all([echo(1), echo(2), echo(3)])).toEqual(
    [1, 2, 3].map((byte) => Uint8Array.of(byte)),
  );
  expect(server.handshakes).toBe(1);
  const before = connection.evidence;
  expect(before).toBeDefined();
  await server.restart();
  expect(await echo(4)).toEqual(Uint8Array.of(4));
  expect(server.handshakes).toBe(2);
  expect(connection.evidence).not.toBe(before);
});
