import { type ScannableTxOut, scannableTxOutCodec } from "@mobilecoin-ts/transaction";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type { ScannedBlock } from "../network/ledger-access.ts";

interface OutputList<T> {
  readonly outputs: readonly T[];
}

/** The same bytes, written from outputs in their ledger form or from what scanning reads of them. */
const encodedListCodec: Codec<OutputList<Uint8Array>> = message("Outputs", { outputs: f.repeatedBytes(1) });
const listCodec: Codec<OutputList<ScannableTxOut>> = message("Outputs", {
  outputs: f.repeated(1, scannableTxOutCodec),
});

/** What scanning reads of the outputs of blocks. */
export function scannableOutputs(blocks: readonly ScannedBlock[]): readonly ScannableTxOut[] {
  return blocks.flatMap<ScannableTxOut>(
    (block) => block.encodedOutputs?.map((bytes) => scannableTxOutCodec.decode(bytes)) ?? block.outputs,
  );
}

/** The same for another thread. */
export function encodeOutputs(blocks: readonly ScannedBlock[]): Uint8Array {
  const encoded = blocks.flatMap(
    (block) => block.encodedOutputs ?? block.outputs.map((output) => scannableTxOutCodec.encode(output)),
  );
  return encodedListCodec.encode({ outputs: encoded });
}

/** There. */
export function decodeOutputs(bytes: Uint8Array): readonly ScannableTxOut[] {
  return listCodec.decode(bytes).outputs;
}
