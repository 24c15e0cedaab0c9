/** The process that generates the load for `callFigures`. It responds to each `CallLoad` when that load is complete. */
import { once } from "node:events";
import { Agent, request } from "node:http";
import { connect } from "node:http2";
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import {
  AttestedClient,
  attestedMessageCodec,
  evidenceVerifier,
  ownIdentity,
} from "@mobilecoin-ts/attestation";
import { viewQueryAadCodec } from "@mobilecoin-ts/fog";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import { grpcFrame } from "../../packages/node/service/src/grpc-frame.ts";
import type { ServerAddress } from "./throughput-server.ts";

export interface CallLoad {
  readonly address: ServerAddress;
  readonly protocol: "grpc" | "http";
  readonly kind: "call" | "connection";
  readonly count: number;
}

interface Connection extends Disposable {
  call(method: string, message: Uint8Array): Promise<Uint8Array>;
}

const PHONES = 20;
const AuthMessage = FogViewAPI.method.auth.input;

function connectGrpc(url: string): Connection {
  const session = connect(url);
  const headers = {
    ":method": "POST",
    "content-type": "application/grpc",
    "grpc-timeout": "60S",
    te: "trailers",
  };
  return {
    async call(method, message) {
      const stream = session.request({ ...headers, ":path": `/${FogViewAPI.typeName}/${method}` });
      const frame = Buffer.concat(await stream.end(grpcFrame(message)).toArray());
      if (frame.length === 0) throw new Error(`${method} failed`);
      return frame.subarray(5);
    },
    [Symbol.dispose]: () => session.close(),
  };
}

function connectHttp(url: string): Connection {
  const agent = new Agent({ keepAlive: true });
  const options = { agent, method: "POST", headers: { "content-type": "application/x-protobuf" } };
  return {
    async call(method, message) {
      const [response] = await once(
        request(`${url}/gw/${FogViewAPI.typeName}/${method}`, options).end(message),
        "response",
      );
      if (response.statusCode !== 200) throw new Error(`${method} failed with status ${response.statusCode}`);
      return Buffer.concat(await response.toArray());
    },
    [Symbol.dispose]: () => agent.destroy(),
  };
}

async function runPhone({ address: { responderId, mrEnclave, rootDer }, protocol, kind, count }: CallLoad) {
  const open = () => (protocol === "grpc" ? connectGrpc : connectHttp)(`http://${responderId}`);
  const verify = evidenceVerifier({
    identities: [ownIdentity(mrEnclave)],
    root: { kind: "development", der: rootDer },
    time: () => new Date(),
  });
  const client = new AttestedClient({ responderId, verify });
  const handshake = toBinary(AuthMessage, create(AuthMessage, { data: client.authRequest() }));
  if (kind === "connection") {
    for (let i = 0; i < count / PHONES; i++) {
      using connection = open();
      await connection.call("Auth", handshake);
    }
    return;
  }
  using connection = open();
  client.processAuthResponse(fromBinary(AuthMessage, await connection.call("Auth", handshake)).data);
  const aad = viewQueryAadCodec.encode({ lastEventId: 1n, startBlock: 0n }, "wire");
  for (let i = 0; i < count / PHONES; i++)
    await connection.call(
      "Query",
      attestedMessageCodec.encode(client.encrypt(aad, new Uint8Array(0)), "wire"),
    );
}

process.on("message", async (load: CallLoad) => {
  await Promise.all(Array.from({ length: PHONES }, () => runPhone(load)));
  process.send?.("done");
});
