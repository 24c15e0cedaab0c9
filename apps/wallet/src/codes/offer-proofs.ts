/**
 * An offer's signature does not cover its membership proofs, so copies with different proofs are the same offer. These
 * codecs leave the other fields encoded, because the full codec would load the curve arithmetic into the page.
 */
import { f, message, WireError } from "@mobilecoin-ts/wire";

/** Every occurrence of a message field, still encoded. */
type Encoded = readonly Uint8Array[];

interface Input {
  readonly ring: Encoded;
  readonly proofs: Encoded;
  readonly inputRules: Encoded;
}

interface Offer {
  readonly blockVersion: number;
  readonly txIn: Input;
  readonly mlsag: Encoded;
  readonly pseudoOutputAmount: Encoded;
  readonly requiredOutputAmounts: Encoded;
  readonly txOutGlobalIndices: readonly bigint[];
}

const inputCodec = message<Input>("TxIn", {
  ring: f.repeatedBytes(1),
  proofs: f.repeatedBytes(2),
  inputRules: f.repeatedBytes(3),
});

const offerCodec = message<Offer>("SignedContingentInput", {
  blockVersion: f.uint32(1, { required: true }),
  txIn: f.message(2, inputCodec),
  mlsag: f.repeatedBytes(3),
  pseudoOutputAmount: f.repeatedBytes(4),
  requiredOutputAmounts: f.repeatedBytes(5),
  txOutGlobalIndices: f.packedFixed64(6),
});

const signatureCodec = message<{ readonly keyImage: { readonly data: Uint8Array } }>("RingMLSAG", {
  keyImage: f.message(3, message<{ readonly data: Uint8Array }>("KeyImage", { data: f.bytes(1) })),
});

/** Returns the key image of the output that an offer spends, or undefined if the offer is malformed. */
export function readOfferKeyImage(bytes: Uint8Array): Uint8Array | undefined {
  try {
    const signature = offerCodec.decode(bytes).mlsag.at(-1);
    return signature && signatureCodec.decode(signature).keyImage.data;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

/** Returns an encoded offer without its membership proofs. Returns malformed bytes unchanged. */
export function removeProofs(bytes: Uint8Array): Uint8Array {
  try {
    const offer = offerCodec.decode(bytes);
    if (offer.txIn.proofs.length === 0) return bytes;
    return offerCodec.encode({ ...offer, txIn: { ...offer.txIn, proofs: [] } });
  } catch (error) {
    // The SDK reports a malformed offer when the wallet inspects it.
    if (error instanceof WireError) return bytes;
    throw error;
  }
}
