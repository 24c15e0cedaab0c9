import { bytesToHex } from "@mobilecoin-ts/crypto";
import { txOutCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";
import type { TxEffects } from "../tx-effects.ts";

/** The result of a successful validation, from which block formation repeats its checks without decoding the rings. */
export interface ProvenSummary extends TxEffects {
  /** The Merkle roots against which the ring members were proven (32 bytes each). */
  readonly provenRoots: readonly Uint8Array[];
}

interface SummaryMessage extends TxEffects {
  readonly roots: readonly Uint8Array[];
  /** The index into `roots` for each ring member. Most members share a root. */
  readonly rootOfMember: readonly number[];
}

export const provenSummaryCodec: Codec<ProvenSummary> = mapped(
  message<SummaryMessage>("ProvenSummary", {
    prefix: f.message(
      1,
      message<TxEffects["prefix"]>("Prefix", {
        outputs: f.repeated(1, txOutCodec),
        // The host sees the length of the encrypted summary, so these have a fixed width, even if they are zero.
        fee: f.fixed64(2, { required: true }),
        feeTokenId: f.fixed64(3, { required: true }),
        tombstoneBlock: f.fixed64(4, { required: true }),
      }),
    ),
    keyImages: f.repeatedBytes(2),
    roots: f.repeatedBytes(3),
    rootOfMember: f.packedUint32(4),
  }),
  ({ prefix, keyImages, roots, rootOfMember }) => ({
    prefix,
    keyImages,
    provenRoots: rootOfMember.map((position) => roots[position]!),
  }),
  ({ prefix, keyImages, provenRoots }) => {
    const keys = provenRoots.map(bytesToHex);
    const roots = new Map(keys.map((key, i) => [key, provenRoots[i]!]));
    const distinct = [...roots.keys()];
    return {
      prefix,
      keyImages,
      roots: [...roots.values()],
      rootOfMember: keys.map((key) => distinct.indexOf(key)),
    };
  },
);
