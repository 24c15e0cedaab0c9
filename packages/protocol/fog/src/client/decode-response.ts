import type { DescMessage } from "@bufbuild/protobuf";
import { type Codec, WireError } from "@mobilecoin-ts/wire";
import { checkFieldCount, LIST_LIMIT, type MessageLimit } from "@mobilecoin-ts/wire/limits";
import { FogError } from "../error.ts";

/** The maximum length of a list. Fog ledger accepts 60,000 key images, and Fog view 4,096 search keys. */
const MAX_ELEMENTS = 65_536;

/**
 * Decodes an enclave's response. The transport has checked only the size of its ciphertext. Lists have a separate limit, because
 * a codec creates the keys and hashes that an empty element lacks.
 *
 * @throws FogError `BadAnswer`
 */
export function decodeResponse<T>(
  codec: Codec<T>,
  schema: DescMessage,
  plaintext: Uint8Array,
  limit: MessageLimit = LIST_LIMIT,
  maxElements: number = MAX_ELEMENTS,
): T {
  try {
    checkFieldCount(schema, plaintext, limit);
    return codec.decode(plaintext, { maxElements });
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new FogError("BadAnswer", `cannot decode the Fog response: ${cause.message}`, cause);
  }
}
