import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { mutateProtobuf, repeatedField } from "../../fuzz/protobuf-mutation.ts";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { framed } from "../pipeline.ts";
import { bytesField, varintField } from "../proto-fields.ts";
import { ADMIN, EMPTY, GRPC, grpc, HEALTH } from "../shots/requests.ts";
import type { HttpRequest } from "./http-exchange.ts";
import { anyTarget, type Probe, type ProbeKind, webPageHeaders, wrongKey } from "./probe.ts";

const MIB = 1024 * 1024;
const API = MobilecoindAPI.methods.map(({ name }) => `/${MobilecoindAPI.typeName}/${name}`);
const PROTECTED = [...API, `${ADMIN}GetInfo`, `${ADMIN}SetRustLog`, `${ADMIN}GetPrometheusMetrics`];
/** A password would lock the honest client out. */
const HARMLESS = API.filter((path) => !path.endsWith("/SetDbPassword"));

/** Returns an HTTP/1.1 call in one of the port's other protocols, and the form that an error with a gRPC status takes in it. */
function otherProtocol(
  random: FuzzRandom,
  call: Pick<HttpRequest, "port" | "headers">,
  [grpcStatus, httpStatus]: readonly [number, number],
): Probe {
  const path = random.pick(PROTECTED);
  const request = (type: string, body: string | Uint8Array, more = {}): HttpRequest => ({
    ...call,
    path,
    body,
    headers: { "content-type": type, ...more, ...call.headers },
  });
  const expected = [`http:${httpStatus}`];
  return random.pick<Probe>([
    {
      http1: request("application/grpc-web+proto", framed(EMPTY)),
      expected: ["http:200"],
      response: new RegExp(`grpc-status: ${grpcStatus}\\r`),
    },
    { http1: request("application/proto", EMPTY), expected },
    { http1: request("application/json", "{}", { "connect-protocol-version": "1" }), expected },
    { http1: request("application/json", "{}"), expected },
    { http1: { ...request("application/x-protobuf", EMPTY), path: `/gw${path}` }, expected },
  ]);
}

function sampleMessage(random: FuzzRandom): Uint8Array {
  const fields = Array.from({ length: random.below(5) }, (_, index) =>
    random.once(2)
      ? varintField(index + 1, random.pick([0n, 1n, 2n ** 32n, 2n ** 64n - 1n]))
      : bytesField(index + 1, random.pick([EMPTY, random.bytes(32), bytesField(1, random.bytes(32))])),
  );
  return Buffer.concat(fields);
}

/** Requests to mobilecoind's gRPC port, in every protocol that it speaks. */
export const GRPC_PROBES: readonly ProbeKind[] = [
  {
    name: "gRPC: no valid key",
    weight: 60,
    make: (random, { keyed: { service } }) => {
      // An undecodable message shows that the key is checked first.
      const http2 = grpc(random.pick(PROTECTED), random.bytes(50), wrongKey(random));
      if (random.once(2)) return { http2, service, expected: ["grpc:16"] };
      const withheld = random.once(2) ? { "content-length": "1000" } : {};
      return otherProtocol(
        random,
        { port: service.ports.grpc, headers: { ...wrongKey(random), ...withheld } },
        [16, 401],
      );
    },
  },
  {
    name: "gRPC: from a web page",
    weight: 60,
    make: (random, { keyless: { service } }) => {
      const port = service.ports.grpc;
      const headers = webPageHeaders(random, port);
      if (!random.once(3)) return otherProtocol(random, { port, headers }, [7, 403]);
      const { host, ...origin } = headers;
      const http2 = grpc(random.pick(PROTECTED), EMPTY, { ":authority": host, ...origin });
      return { http2, service, expected: ["grpc:7"] };
    },
  },
  {
    name: "gRPC: mutated message",
    weight: 200,
    make: (random, targets) => {
      const { service } = anyTarget(random, targets);
      const sample = sampleMessage(random);
      const message = random.once(2) ? sample : mutateProtobuf(random, sample, sampleMessage(random));
      return { http2: grpc(random.pick(HARMLESS), message, service.credentials), service };
    },
  },
  {
    name: "gRPC: false frame or reset",
    weight: 30,
    make: (random, targets) => {
      const { service } = anyTarget(random, targets);
      const body = framed(sampleMessage(random), random.below(3), random.pick([0, 7, random.u32()]));
      const reset = random.once(2) ? { resetAfterMs: random.below(20) } : {};
      const headers = { ...GRPC, ...service.credentials };
      return { http2: { path: random.pick(HARMLESS), headers, body, ...reset }, service };
    },
  },
  {
    name: "gRPC: expensive message",
    weight: 4,
    make: (random, targets) => {
      const { service } = anyTarget(random, targets);
      // Health checks are the only calls that a keyed service reads without a key.
      const [path, headers] = random.once(2)
        ? [`${HEALTH}Ping`, {}]
        : [random.pick(HARMLESS), service.credentials];
      const message = repeatedField(1 + random.below(4), 2, random.pick([30_000, 2 * MIB - 8, 3 * MIB]));
      if (random.once(2)) return { http2: grpc(path, message, headers), service };
      const [type, body] = random.pick([
        ["application/proto", message],
        ["application/json", `{"a":[${"{},".repeat(message.length / 3)}{}]}`],
        ["application/json", "[".repeat(message.length)],
      ] as const);
      return {
        http1: { port: service.ports.grpc, path, headers: { ...headers, "content-type": type }, body },
      };
    },
  },
];
