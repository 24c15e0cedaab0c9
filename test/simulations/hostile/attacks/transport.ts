import { concat } from "@mobilecoin-ts/crypto";
import { DEVNET_CHAIN_ID } from "@mobilecoin-ts/devnet";
import { mutateProtobuf, repeatedField } from "../../fuzz/protobuf-mutation.ts";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { framed } from "../pipeline.ts";
import { bytesField } from "../proto-fields.ts";
import { badAuthorization } from "./bad-authorization.ts";
import { only } from "./judges.ts";
import { sampleFor } from "./messages.ts";
import {
  AUTH,
  anyPort,
  ascii,
  attested,
  CLIENT,
  EMPTY,
  GRPC,
  GUARDED,
  grpc,
  HEALTH,
  METHODS,
  PEER,
} from "./requests.ts";
import type { ShotKind } from "./shot.ts";

/** Requests that violate the transport protocol, or that no legitimate client would send. */
export const TRANSPORT_SHOTS: readonly ShotKind[] = [
  {
    name: "random bytes",
    weight: 180,
    make: (random) => {
      const port = anyPort(random);
      return { port, request: grpc(random.pick(METHODS[port]), random.bytes(random.below(300))) };
    },
  },
  {
    name: "mutated protobuf",
    weight: 200,
    make: (random) => {
      const port = anyPort(random);
      const path = random.pick(METHODS[port]);
      const other = sampleFor(random, random.pick(METHODS[port]));
      return { port, request: grpc(path, mutateProtobuf(random, sampleFor(random, path), other)) };
    },
  },
  {
    name: "many empty fields",
    weight: 3,
    make: (random) => {
      const port = random.pick(["client", "peer"] as const);
      const path = random.pick(METHODS[port]);
      return { port, request: grpc(path, repeatedField(1 + random.below(3), 2, random.below(30_000))) };
    },
  },
  {
    name: "false frame",
    weight: 60,
    make: (random) => {
      const port = anyPort(random);
      const path = random.pick(METHODS[port]);
      const message = sampleFor(random, path);
      const body = random.pick([
        () => EMPTY,
        () => framed(message, 0, random.u32()),
        () => framed(message, random.below(256)),
        () => concat(framed(message), framed(message)),
        () => framed(message).subarray(0, random.below(6)),
        () => concat(framed(message), random.bytes(3)),
      ])();
      const encoding = random.once(2)
        ? { "grpc-encoding": random.pick(["gzip", "deflate", "br", "identity", "?"]) }
        : {};
      return { port, request: { path, headers: { ...GRPC, ...encoding }, body } };
    },
  },
  {
    name: "wrong method",
    weight: 70,
    make: (random) => {
      const port = anyPort(random);
      const path = random.pick([
        "/",
        "/../../etc/passwd",
        "*",
        `${CLIENT}Nothing`,
        `${PEER}`,
        ...METHODS[random.pick(["client", "peer", "admin"] as const)],
        `/${"x".repeat(random.below(3000))}`,
        `${HEALTH}Check?a=${random.u32()}`,
      ]);
      const method = random.pick(["GET", "PUT", "DELETE", "OPTIONS", "POST", "X"]);
      return { port, request: { ...grpc(path, EMPTY), headers: { ...GRPC, ":method": method } } };
    },
  },
  {
    name: "wrong content type",
    weight: 50,
    make: (random) => {
      const port = anyPort(random);
      const path = random.pick(METHODS[port]);
      const type = random.pick([
        "application/grpc+json",
        "application/json",
        "application/proto",
        "application/grpc-web",
        "application/grpc-web-text",
        "application/connect+proto",
        "text/html",
        "",
        "\u00ff/",
      ]);
      const body = random.pick([ascii('{"a":1}'), ascii("{".repeat(5000)), framed(random.bytes(30)), EMPTY]);
      return { port, request: { path, headers: { "content-type": type }, body } };
    },
  },
  {
    name: "bad headers",
    weight: 70,
    make: (random) => {
      const path = random.pick(GUARDED);
      const headers: Record<string, string | string[]> = random.pick([
        { "chain-id": random.pick(["", "main", "x".repeat(5000)]) },
        { "chain-id": [DEVNET_CHAIN_ID, "other"] },
        { "grpc-timeout": random.pick(["0n", "1n", "99999999H", "-1S", "x", "999999999999S"]) },
        { authorization: badAuthorization(random) },
        { cookie: "a=b; ".repeat(random.below(2000)) },
        { "x-bin": "!!!", "a-bin": "====" },
        Object.fromEntries(Array.from({ length: random.below(400) }, (_, i) => [`x-${i}`, "y".repeat(50)])),
        { "connect-protocol-version": "9", "accept-encoding": "x" },
      ]);
      return { port: "client", request: grpc(path, sampleFor(random, path), headers) };
    },
  },
  {
    name: "wrong chain id",
    weight: 20,
    make: (random) => {
      const [port, path] = random.pick([
        ["client", AUTH],
        ["peer", AUTH],
        ["client", `${CLIENT}ClientTxPropose`],
        ["client", `${CLIENT}ProposeMintTx`],
      ] as const);
      return {
        port,
        request: grpc(path, sampleFor(random, path), { "chain-id": random.pick(["main", "", "Local"]) }),
        judge: only("grpc:9"),
      };
    },
  },
  {
    name: "reset stream",
    weight: 30,
    make: (random) => {
      const port = anyPort(random);
      const path = random.pick(METHODS[port]);
      return {
        port,
        request: { ...grpc(path, sampleFor(random, path)), resetAfterMs: random.below(20) },
      };
    },
  },
  {
    name: "oversized message",
    weight: 0.3,
    make: (random) => {
      const port = random.pick(["client", "peer"] as const);
      const path = random.pick(METHODS[port]);
      return {
        port,
        request: grpc(path, bytesField(1, new Uint8Array(4 * 1024 * 1024 + random.below(1000)))),
        judge: ({ outcome }) =>
          ["grpc:8", "reset:0", "reset:2", "reset:7", "reset:8"].includes(outcome)
            ? undefined
            : `unexpected outcome ${outcome}`,
      };
    },
  },
  {
    name: "large channel id",
    weight: 1,
    make: (random) => ({
      port: "client",
      request: grpc(`${CLIENT}ClientTxPropose`, attested(large(random), EMPTY)),
      judge: only("grpc:7"),
    }),
  },
];

function large(random: FuzzRandom): Uint8Array {
  const bytes = new Uint8Array(50_000 + random.below(50_000));
  bytes.set(random.bytes(16));
  return bytes;
}
