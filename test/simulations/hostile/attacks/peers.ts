import { concat } from "@mobilecoin-ts/crypto";
import { mutateBytes } from "../../fuzz/byte-mutation.ts";
import type { RawRequest } from "../pipeline.ts";
import { bytesField } from "../proto-fields.ts";
import { ABSENT_PEER } from "../target-node.ts";
import { cborBomb, OLD_MESSAGE, signedByBadPeer } from "./bad-peer.ts";
import { only } from "./judges.ts";
import { ascii, attested, EMPTY, grpc, PEER } from "./requests.ts";
import type { ShotKind } from "./shot.ts";

const sendConsensusMsg = (from: string, payload: Uint8Array): RawRequest =>
  grpc(`${PEER}SendConsensusMsg`, concat(bytesField(1, ascii(from)), bytesField(2, payload)));

/** Requests that only peers are supposed to send. */
export const PEER_SHOTS: readonly ShotKind[] = [
  {
    name: "SendConsensusMsg: unknown peer",
    weight: 25,
    make: (random) => ({
      port: "peer",
      request: sendConsensusMsg(
        random.pick(["localhost:2", "example.org:443", "localhost", "", "a:b:c", "x".repeat(3000)]),
        random.pick([random.bytes(50), OLD_MESSAGE]),
      ),
    }),
  },
  {
    name: "SendConsensusMsg: mutated",
    weight: 40,
    make: (random) => ({
      port: "peer",
      request: sendConsensusMsg(ABSENT_PEER, mutateBytes(random, OLD_MESSAGE, OLD_MESSAGE)),
    }),
  },
  {
    name: "SendConsensusMsg: bad signature",
    weight: 20,
    make: (random) => {
      const payload = OLD_MESSAGE.slice();
      const at = payload.length - 1 - random.below(20);
      // The signature is the last field, so flipping a bit near the end corrupts the signature without changing its
      // length.
      payload[at] = payload[at]! ^ 1;
      return {
        port: "peer",
        request: sendConsensusMsg(ABSENT_PEER, payload),
        judge: only("grpc:3"),
      };
    },
  },
  {
    name: "SendConsensusMsg: signed by a bad peer",
    weight: 15,
    make: (random, { tip }) => ({
      port: "peer",
      request: sendConsensusMsg(ABSENT_PEER, signedByBadPeer(random, tip())),
    }),
  },
  {
    name: "SendConsensusMsg: replayed",
    weight: 30,
    make: () => ({
      port: "peer",
      request: sendConsensusMsg(ABSENT_PEER, OLD_MESSAGE),
      judge: only("grpc:0"),
    }),
  },
  {
    name: "SendConsensusMsg: CBOR bomb",
    weight: 10,
    make: (random) => ({
      port: "peer",
      request: sendConsensusMsg(ABSENT_PEER, cborBomb(random)),
      judge: only("grpc:3"),
    }),
  },
  {
    name: "PeerTxPropose: forged route",
    weight: 20,
    make: (random, { messages }) => {
      const message = messages.length > 0 ? random.pick(messages) : { channelId: EMPTY, data: EMPTY };
      const aad = random.once(2) ? cborBomb(random) : random.bytes(60);
      return {
        port: "peer",
        request: grpc(`${PEER}PeerTxPropose`, attested(message.channelId, message.data, aad)),
        judge: only("grpc:7"),
      };
    },
  },
  {
    name: "GetTxs",
    weight: 50,
    make: (random) => {
      const count = random.pick([0, 1, 2, 10, random.once(50) ? 20_000 : 3]);
      const hash = random.bytes(random.pick([32, 32, 32, 31, 0]));
      return {
        port: "peer",
        request: grpc(
          `${PEER}GetTxs`,
          concat(
            bytesField(1, random.bytes(random.pick([0, 64]))),
            ...new Array<Uint8Array>(count).fill(bytesField(2, hash)),
          ),
        ),
      };
    },
  },
];
