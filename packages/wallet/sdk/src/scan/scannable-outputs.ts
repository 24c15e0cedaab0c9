import { type ScannableTxOut, scannableTxOutCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type { ScannedBlock } from "./scanned-block.ts";

interface OutputList<T> {
  readonly outputs: readonly T[];
}

/**
 * The codec for a list of serialized outputs. A second codec reads the same wire format, but decodes only the fields
 * needed for scanning.
 */
const encodedListCodec: Codec<OutputList<Uint8Array>> = message("Outputs", { outputs: f.repeatedBytes(1) });
const listCodec: Codec<OutputList<ScannableTxOut>> = message("Outputs", {
  outputs: f.repeated(1, scannableTxOutCodec),
});

/** Returns the fields that scanning needs from each output of these blocks. */
export function scannableOutputs(blocks: readonly ScannedBlock[]): readonly ScannableTxOut[] {
  return blocks.flatMap<ScannableTxOut>(
    (block) => block.encodedOutputs?.map((bytes) => scannableTxOutCodec.decode(bytes)) ?? block.outputs,
  );
}

/** Serializes the outputs of these blocks for a scan thread. */
export function encodeOutputs(blocks: readonly ScannedBlock[]): Uint8Array {
  const encoded = blocks.flatMap(
    (block) => block.encodedOutputs ?? block.outputs.map((output) => scannableTxOutCodec.encode(output)),
  );
  return encodedListCodec.encode({ outputs: encoded });
}

/** Decodes the result of `encodeOutputs` in a scan thread. */
export function decodeOutputs(bytes: Uint8Array): readonly ScannableTxOut[] {
  return listCodec.decode(bytes).outputs;
}
