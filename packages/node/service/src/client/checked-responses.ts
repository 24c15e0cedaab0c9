import type { DescMethod } from "@bufbuild/protobuf";
import type { UniversalClientFn } from "@connectrpc/connect/protocol";
import { findDeclaredMethod, type MessageLimit } from "@mobilecoin-ts/wire/limits";
import { checkFields } from "../check-fields.ts";
import { GrpcFrameReader, grpcFrame } from "../grpc-frame.ts";

/** Wraps the library's HTTP client, so that its decoder receives only those messages of `method` that are within `limit`. */
export function withCheckedResponses(
  client: UniversalClientFn,
  method: DescMethod,
  limit: MessageLimit,
  onOversized: () => void,
): UniversalClientFn {
  async function* checkFrames(body: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    const reader = new GrpcFrameReader("output", limit.maxBytes, onOversized);
    for await (const chunk of body) {
      const messages: Uint8Array[] = [];
      reader.addToMany(chunk, (message) => messages.push(message));
      for (const message of messages) {
        checkFields(findDeclaredMethod(method).output, message, limit);
        yield grpcFrame(message);
      }
    }
    // This throws the error for an incomplete message.
    if (!reader.isEmpty) reader.end();
  }
  return async (request) => {
    const response = await client(request);
    return { ...response, body: checkFrames(response.body) };
  };
}
