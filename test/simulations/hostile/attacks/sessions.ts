import { AttestedClient } from "@mobilecoin-ts/attestation";
import { mutateBytes } from "../../fuzz/byte-mutation.ts";
import { bytesField } from "../proto-fields.ts";
import { only } from "./judges.ts";
import { AUTH, attested, CLIENT, EMPTY, grpc, PEER } from "./requests.ts";
import type { ShotKind } from "./shot.ts";

/** Hostile requests that consist of handshakes and attested messages. */
export const SESSION_SHOTS: readonly ShotKind[] = [
  {
    name: "handshake: any key",
    weight: 5,
    make: (random) => ({ port: "client", request: grpc(AUTH, bytesField(1, random.bytes(32))) }),
  },
  {
    name: "handshake: malformed",
    weight: 40,
    make: (random) => {
      const port = random.pick(["client", "peer"] as const);
      const length = random.pick([0, 1, 31, 33, 64, 500, 5000, 65_535, 65_536, 70_000]);
      return {
        port,
        request: grpc(
          AUTH,
          bytesField(1, length === 33 ? random.bytes(33) : new Uint8Array(length).fill(random.u32())),
        ),
        // The client port accepts any message of 32 bytes or more. It reads the first 32 bytes as a key and ignores the
        // rest.
        ...(port === "peer" || length < 32 ? { judge: only("grpc:7") } : {}),
      };
    },
  },
  {
    name: "handshake: truncated or replayed",
    weight: 6,
    make: (random) => {
      const request = new AttestedClient({
        responderId: "localhost:1",
        verify: () => {
          throw new Error("unexpected call to verify");
        },
        random: (length) => random.bytes(length),
      }).authRequest();
      const data = random.pick([
        request,
        request.subarray(0, random.below(32)),
        mutateBytes(random, request, request),
      ]);
      return { port: random.pick(["client", "peer"] as const), request: grpc(AUTH, bytesField(1, data)) };
    },
  },
  {
    name: "attested: unknown channel",
    weight: 70,
    make: (random) => {
      const isPeer = random.once(2);
      return {
        port: isPeer ? "peer" : "client",
        request: grpc(
          isPeer ? `${PEER}PeerTxPropose` : `${CLIENT}ClientTxPropose`,
          attested(random.bytes(random.pick([0, 1, 32, 64, 64, 65])), random.bytes(random.below(400))),
        ),
        judge: only("grpc:7"),
      };
    },
  },
  {
    name: "attested: honest session, forged message",
    weight: 25,
    make: (random, { messages }) => {
      const message = messages.length > 0 ? random.pick(messages) : { channelId: EMPTY, data: EMPTY };
      const data = message.data.slice();
      const at = random.once(2) ? data.length - 1 - random.below(16) : random.below(data.length + 1);
      if (at >= 0 && at < data.length) data[at] = data[at]! ^ (1 << random.below(8));
      return {
        port: "client",
        request: grpc(
          `${CLIENT}ClientTxPropose`,
          attested(
            message.channelId,
            random.pick([data, data.subarray(0, random.below(64)), random.bytes(80)]),
          ),
        ),
        judge: only("grpc:7"),
      };
    },
  },
  {
    name: "attested: honest session, replayed message",
    weight: 15,
    make: (random, { messages }) => {
      const message = messages.length > 0 ? random.pick(messages) : { channelId: EMPTY, data: EMPTY };
      return {
        port: random.once(8) ? "peer" : "client",
        request: grpc(`${CLIENT}ClientTxPropose`, attested(message.channelId, message.data)),
        judge: only("grpc:7", "grpc:12"),
      };
    },
  },
];
