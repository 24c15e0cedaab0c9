import { type Codec, WireError } from "@mobilecoin-ts/wire";
import { FogError } from "../error.ts";

/** Decodes an enclave's response. @throws FogError `BadAnswer` */
export function decodeResponse<T>(codec: Codec<T>, plaintext: Uint8Array): T {
  try {
    return codec.decode(plaintext);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new FogError("BadAnswer", `cannot decode the Fog response: ${cause.message}`, cause);
  }
}
