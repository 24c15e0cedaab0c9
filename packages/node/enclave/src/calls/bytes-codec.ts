import { type Codec, f, mapped, message } from "@mobilecoin-ts/wire";

/** A codec that wraps a byte array in a single-field message. */
export const bytesCodec: Codec<Uint8Array> = mapped(
  message<{ readonly bytes: Uint8Array }>("Bytes", { bytes: f.bytes(1) }),
  ({ bytes }) => bytes,
  (bytes) => ({ bytes }),
);

/** The input or output type of a call that takes or returns no value. */
export type Nothing = Readonly<Record<never, never>>;

export const nothingCodec: Codec<Nothing> = message<Nothing>("Nothing", {});
