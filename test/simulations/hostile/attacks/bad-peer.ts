import { encodeConsensusMessage, signConsensusMessage } from "@mobilecoin-ts/consensus";
import { compareBytes, concat, ed25519PublicKey } from "@mobilecoin-ts/crypto";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { ABSENT_PEER, ABSENT_PEER_SEED } from "../target-node.ts";
import { U64_MAX } from "./messages.ts";

const SENDER = { responderId: ABSENT_PEER, publicKey: ed25519PublicKey(ABSENT_PEER_SEED) };
const NO_QUORUM = { threshold: 0, members: [] };
const MAX_U32 = 0xffff_ffff;

/** Returns a message signed by a malicious configured peer, with an arbitrary slot, values and counters. */
export function signedByBadPeer(
  random: FuzzRandom,
  tip: { readonly index: bigint; readonly id: Uint8Array },
): Uint8Array {
  const values = Array.from({ length: random.pick([0, 1, 1, 2, 40]) }, () => ({
    kind: "txHash" as const,
    hash: random.bytes(32),
  })).sort((a, b) => compareBytes(a.hash, b.hash));
  const ballot = { counter: random.pick([0, 1, MAX_U32]), values };
  const number = (): number => random.pick([0, 1, 2, MAX_U32]);
  const topic = random.pick([
    { kind: "nominate" as const, x: values, y: [] },
    { kind: "nominate" as const, x: [], y: values },
    { kind: "prepare" as const, b: ballot, p: undefined, pp: undefined, cn: number(), hn: number() },
    { kind: "commit" as const, b: ballot, pn: number(), cn: number(), hn: number() },
    { kind: "externalize" as const, c: ballot, hn: number() },
  ]);
  const sender = random.once(3) ? { ...SENDER, responderId: "localhost:9" } : SENDER;
  // Two out of three messages are for the current slot and build on the correct block.
  const isCurrent = !random.once(3);
  const slotIndex = isCurrent
    ? tip.index + 1n
    : random.pick([1n, 2n, BigInt(1 + random.below(300)), 2n ** 63n, U64_MAX]);
  const message = { sender, slotIndex, quorumSet: NO_QUORUM, topic };
  return encodeConsensusMessage(
    signConsensusMessage(message, isCurrent ? tip.id : random.bytes(32), ABSENT_PEER_SEED),
  );
}

/** A valid message from the absent peer for an old slot. */
export const OLD_MESSAGE: Uint8Array = encodeConsensusMessage(
  signConsensusMessage(
    {
      sender: SENDER,
      slotIndex: 1n,
      quorumSet: NO_QUORUM,
      topic: { kind: "nominate", x: [], y: [] },
    },
    new Uint8Array(32),
    ABSENT_PEER_SEED,
  ),
);

/** Returns CBOR that is deeply nested, very wide or unterminated, or that declares a huge length. */
export function cborBomb(random: FuzzRandom): Uint8Array {
  const depth = random.pick([10, 100, 1000, 30_000]);
  switch (random.below(6)) {
    case 0:
      return new Uint8Array(depth).fill(0x81);
    case 1:
      return new Uint8Array(2 * depth).map((_, i) => (i % 2 === 0 ? 0xa1 : 0x00));
    case 2:
      return Uint8Array.of(0x9b, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, ...random.bytes(50));
    case 3:
      return Uint8Array.of(random.pick([0x5a, 0x7a, 0x9a, 0xba]), 0x7f, 0xff, 0xff, 0xff);
    case 4:
      return concat(Uint8Array.of(0x9a, 0, 0, depth >> 8, depth & 0xff), new Uint8Array(depth));
    default:
      return new Uint8Array(depth).fill(random.pick([0x9f, 0xbf, 0x5f, 0xc1]));
  }
}
