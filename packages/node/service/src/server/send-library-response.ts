import type { IncomingMessage, ServerResponse } from "node:http";
import type { Http2ServerRequest, Http2ServerResponse } from "node:http2";
import { Code, ConnectError } from "@connectrpc/connect";
import type { UniversalServerResponse } from "@connectrpc/connect/protocol";
import { universalResponseToNodeResponse } from "@connectrpc/connect-node";
import { sendRejection } from "./admission.ts";
import { NO_ROOM_MESSAGE, reserveBody, tryReserveBody, UNCOUNTED_BYTES } from "./unsent-responses.ts";

const EMPTY = new Uint8Array(0);

/**
 * Sends a response of the Connect library within the limits on unsent responses. Only its first message can be rejected.
 *
 * @throws ConnectError if the response closes early, or its body fails
 */
export async function sendLibraryResponse(
  request: IncomingMessage | Http2ServerRequest,
  response: ServerResponse | Http2ServerResponse,
  responded: UniversalServerResponse,
): Promise<void> {
  const { body } = responded;
  if (body === undefined) return universalResponseToNodeResponse(responded, response);
  let isRejected = false;

  /** Yields the small chunks to the library, which would write a large one in a single piece, and writes the others. */
  async function* writeChunks(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
    for await (const chunk of chunks) {
      if (chunk.length <= UNCOUNTED_BYTES) {
        yield chunk;
        continue;
      }
      const reserved = response.headersSent ? reserveBody(response, chunk) : tryReserveBody(response, chunk);
      isRejected = reserved === undefined;
      if (reserved === undefined) throw new ConnectError(NO_ROOM_MESSAGE, Code.ResourceExhausted);
      // The library sends the headers when it receives the first chunk.
      if (!response.headersSent) yield EMPTY;
      if (!(await reserved.write())) throw new ConnectError("the client disconnected", Code.Canceled);
    }
  }

  try {
    await universalResponseToNodeResponse({ ...responded, body: writeChunks(body) }, response);
  } catch (error) {
    if (!isRejected) throw error;
    sendRejection(request, response, ConnectError.from(error));
  }
}
