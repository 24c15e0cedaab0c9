import type { DescMessage } from "@bufbuild/protobuf";
import { Code, ConnectError } from "@connectrpc/connect";
import { WireError } from "@mobilecoin-ts/wire";
import { checkFieldCount, type MessageLimit } from "@mobilecoin-ts/wire/limits";

/** Checks the number of fields in a request or response, before it is decoded. @throws ConnectError RESOURCE_EXHAUSTED */
export function checkFields(schema: DescMessage, message: Uint8Array, limit: MessageLimit): void {
  try {
    checkFieldCount(schema, message, limit);
  } catch (error) {
    throw error instanceof WireError ? ConnectError.from(error, Code.ResourceExhausted) : error;
  }
}
