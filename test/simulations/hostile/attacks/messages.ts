import { concat } from "@mobilecoin-ts/crypto";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { bytesField, varintField } from "../proto-fields.ts";
import { ABSENT_PEER } from "../target-node.ts";
import { ascii, attested, EMPTY } from "./requests.ts";

export const U64_MAX = 2n ** 64n - 1n;

/** Returns a well-formed message for a method, with meaningless contents. */
export function sampleFor(random: FuzzRandom, path: string): Uint8Array {
  const name = path.slice(path.lastIndexOf("/") + 1);
  switch (name) {
    case "ClientTxPropose":
    case "PeerTxPropose":
      return attested(random.bytes(64), random.bytes(random.below(600)));
    case "ProposeMintTx":
      return mintTx(random);
    case "ProposeMintConfigTx":
      return mintConfigTx(random);
    case "GetBlocks":
      return concat(varintField(1, BigInt(random.below(100))), varintField(2, 1n));
    case "Auth":
      return bytesField(1, random.bytes(random.pick([31, 32, 33, 4000])));
    case "SendConsensusMsg":
      return concat(bytesField(1, ascii(ABSENT_PEER)), bytesField(2, random.bytes(200)));
    case "GetTxs":
      return concat(bytesField(1, random.bytes(64)), bytesField(2, random.bytes(32)));
    case "SetRustLog":
      return bytesField(1, ascii("=,=!"));
    default:
      return bytesField(1, random.bytes(20));
  }
}

/** Returns a Ristretto point field that may be invalid. */
const ristretto = (random: FuzzRandom): Uint8Array =>
  bytesField(1, random.pick([random.bytes(32), new Uint8Array(32), random.bytes(31), EMPTY]));

const signatures = (random: FuzzRandom): Uint8Array =>
  bytesField(
    2,
    concat(
      ...Array.from({ length: random.below(4) }, () =>
        bytesField(1, bytesField(1, random.bytes(random.pick([64, 64, 63])))),
      ),
    ),
  );

export function mintTx(random: FuzzRandom): Uint8Array {
  const prefix = concat(
    varintField(1, random.pick([0n, 1n, 2n, U64_MAX])),
    varintField(2, random.pick([0n, 1n, U64_MAX])),
    bytesField(3, ristretto(random)),
    bytesField(4, ristretto(random)),
    bytesField(5, random.bytes(random.pick([0, 64, 65]))),
    varintField(6, random.pick([0n, 50n, U64_MAX])),
    bytesField(7, bytesField(1, random.bytes(random.pick([0, 1, 84])))),
  );
  return concat(bytesField(1, prefix), signatures(random));
}

/**
 * Returns a mint configuration transaction. The nesting depth of its signer set is chosen from `depths`. Decoders
 * accept fewer than 100 levels.
 */
export function mintConfigTx(random: FuzzRandom, depths: readonly number[] = [0, 1, 5, 60]): Uint8Array {
  const signer = bytesField(1, bytesField(1, random.bytes(random.pick([32, 32, 5]))));
  const set = (depth: number): Uint8Array =>
    depth === 0 ? signer : concat(varintField(2, U64_MAX), bytesField(3, set(depth - 1)), signer);
  const config = concat(
    varintField(1, random.pick([0n, 1n, U64_MAX])),
    bytesField(2, set(random.pick(depths))),
    varintField(3, U64_MAX),
  );
  const prefix = concat(
    varintField(1, random.pick([0n, 1n, 2n])),
    ...new Array<Uint8Array>(1 + random.below(20)).fill(bytesField(2, config)),
    bytesField(3, random.bytes(random.pick([0, 64]))),
    varintField(4, random.pick([0n, 50n, U64_MAX])),
    varintField(5, U64_MAX),
  );
  return concat(bytesField(1, prefix), signatures(random));
}
