import { type DescMessage, type DescMethod, ScalarType } from "@bufbuild/protobuf";
import { MobilecoindAPI } from "@mobilecoin-ts/wire/gen/mobilecoind_api_pb";
import { mutateProtobuf, repeatedField } from "../../fuzz/protobuf-mutation.ts";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ADMIN, ascii, EMPTY, GRPC, grpc, HEALTH } from "../attacks/requests.ts";
import { framed } from "../pipeline.ts";
import { bytesField, varintField } from "../proto-fields.ts";
import { chunked, type HttpRequest } from "./http-exchange.ts";
import { anyTarget, type Probe, type ProbeKind, webPageHeaders, wrongKey } from "./probe.ts";

const MIB = 1024 * 1024;
const pathOf = ({ parent, name }: DescMethod): string => `/${parent.typeName}/${name}`;
const PROTECTED = [
  ...MobilecoindAPI.methods.map(pathOf),
  `${ADMIN}GetInfo`,
  `${ADMIN}SetRustLog`,
  `${ADMIN}GetPrometheusMetrics`,
];
/**
 * The methods that are safe to call. `SetDbPassword` is excluded, because setting a password would lock out the honest
 * client.
 */
const HARMLESS = MobilecoindAPI.methods.filter(({ name }) => name !== "SetDbPassword");

/**
 * Returns a probe that calls the gRPC port over HTTP/1.1, using one of the other protocols that the port supports. The
 * probe expects the given error status, encoded as that protocol specifies.
 */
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

/** Returns a decodable message with some of its fields set to extreme values. No string is a URL or a host name. */
function sampleMessage(random: FuzzRandom, message: DescMessage, depth = 0): Uint8Array {
  const fields = message.fields.filter(() => depth < 4 && !random.once(4));
  return Buffer.concat(
    fields.map(({ number, message: inner, scalar }) => {
      if (inner !== undefined) return bytesField(number, sampleMessage(random, inner, depth + 1));
      if (scalar === ScalarType.STRING)
        return bytesField(number, ascii(random.pick(["", "x", "1".repeat(3000)])));
      if (scalar === ScalarType.BYTES) {
        const validScalar = Uint8Array.of(...random.bytes(31), 0);
        return bytesField(
          number,
          random.pick([EMPTY, validScalar, validScalar, random.bytes(random.below(70))]),
        );
      }
      if (scalar === ScalarType.FIXED64) return EMPTY;
      return varintField(number, random.pick([0n, 1n, 1000n, 2n ** 31n, 2n ** 64n - 1n]));
    }),
  );
}

/** Probes for mobilecoind's gRPC port, covering every protocol that the port supports. */
export const GRPC_PROBES: readonly ProbeKind[] = [
  {
    name: "gRPC: no valid key",
    weight: 60,
    make: (random, { keyed: { service } }) => {
      // Send an undecodable message, to show that the API key is checked before the message is decoded.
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
      const method = random.pick(HARMLESS);
      const sample = sampleMessage(random, method.input);
      const message = random.once(4)
        ? mutateProtobuf(random, sample, sampleMessage(random, method.input))
        : sample;
      return { http2: grpc(pathOf(method), message, service.credentials), service };
    },
  },
  {
    name: "gRPC: false frame or reset",
    weight: 30,
    make: (random, targets) => {
      const { service } = anyTarget(random, targets);
      const body = framed(random.bytes(20), random.below(3), random.pick([0, 7, random.u32()]));
      const reset = random.once(2) ? { resetAfterMs: random.below(20) } : {};
      const headers = { ...GRPC, ...service.credentials };
      return { http2: { path: pathOf(random.pick(HARMLESS)), headers, body, ...reset }, service };
    },
  },
  {
    name: "gRPC: oversized chunked body",
    weight: 2,
    make: (random, targets) => {
      const port = anyTarget(random, targets).service.ports.grpc;
      const headers = { "content-type": "application/proto", "transfer-encoding": "chunked" };
      const body = chunked(new Uint8Array(5 * MIB));
      return { http1: { port, path: `${HEALTH}Ping`, headers, body }, expected: ["http:429", "closed"] };
    },
  },
  {
    name: "gRPC: expensive message",
    weight: 4,
    make: (random, targets) => {
      const { service } = anyTarget(random, targets);
      // If a service requires an API key, it reads the body of an unauthenticated call only if the call is a health
      // check.
      const [path, headers] = random.once(2)
        ? [`${HEALTH}Ping`, {}]
        : [pathOf(random.pick(HARMLESS)), service.credentials];
      const message = repeatedField(1 + random.below(4), 2, random.pick([30_000, 2 * MIB - 8, 3 * MIB]));
      if (random.once(2)) return { http2: grpc(path, message, headers), service };
      const [type, body] = random.pick([
        ["application/proto", message],
        ["application/json", `{"a":[${"{},".repeat(message.length / 3)}{}]}`],
        ["application/json", "[".repeat(message.length)],
      ] as const);
      return {
        http1: { port: service.ports.grpc, path, headers: { ...headers, "content-type": type }, body },
        // Like the reference implementation, mobilecoind reports most rejected calls as INTERNAL, which maps to HTTP
        // status 500.
        expected: ["http:200", "http:400", "http:429", "http:500", "closed"],
      };
    },
  },
];
