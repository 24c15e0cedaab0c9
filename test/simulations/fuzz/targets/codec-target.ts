import { type DescMessage, fromBinary, toBinary } from "@bufbuild/protobuf";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import { type Codec, type FieldOrder, WireError } from "@mobilecoin-ts/wire";
import { acceptedBy, recordSamplesOf } from "../corpus.ts";
import { keepLastMessages } from "../last-messages.ts";
import { type Contract, Finding, messageTarget, type Target } from "../target.ts";

interface CodecContract<T> {
  /**
   * The generated schema for the same message. It is used to create samples, and as an oracle to compare the codec
   * with.
   */
  readonly schema?: DescMessage;
  readonly samples?: readonly Uint8Array[];
  readonly weight: number;
  /**
   * The encoding form to test. If a message has nested strings, the codec can be compared with the generated code only
   * in the wire form.
   */
  readonly form?: FieldOrder;
  readonly also?: Contract<Uint8Array, T>["also"];
}

/**
 * Creates a target for a declared codec. The codec must throw only `WireError`, and its results must match those of the
 * generated code.
 */
export function codecTarget<T>(name: string, codec: Codec<T>, contract: CodecContract<T>): Target {
  const { schema, weight, also, form = "store" } = contract;
  const decode = (bytes: Uint8Array) => codec.decode(bytes, { form });
  const providedSamples = acceptedBy(decode, contract.samples ?? []);
  return messageTarget<T>({
    name,
    weight,
    samples: [...providedSamples, ...(schema === undefined ? [] : recordSamplesOf(schema, codec, form))],
    errors: [WireError],
    decode,
    encode: (value) => codec.encode(value, form),
    also(value, input) {
      // Compare only a fraction of the inputs, because the generated code is slower.
      if (schema !== undefined && (input.length & 3) === 0)
        compareWithGenerated(codec, schema, form, value, input);
      also?.(value, input);
    },
  });
}

function compareWithGenerated<T>(
  codec: Codec<T>,
  schema: DescMessage,
  form: FieldOrder,
  value: T,
  input: Uint8Array,
): void {
  let generated: Uint8Array;
  try {
    generated = toBinary(
      schema,
      fromBinary(schema, form === "wire" ? keepLastMessages(schema, input) : input),
    );
  } catch {
    // The generated code rejects some inputs that the codec accepts, such as padded tags. Compare only the inputs that
    // both accept.
    return;
  }
  const own = codec.encode(value);
  const other = codec.encode(codec.decode(generated, { form }));
  if (!equalBytes(own, other)) {
    throw new Finding(
      `the generated code decodes a different value: the codec has ${bytesToHex(own)}, the generated code has ${bytesToHex(other)}`,
    );
  }
}
