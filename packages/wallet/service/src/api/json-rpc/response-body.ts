import { Pacer } from "../shared/pacer.ts";
import type { JsonText } from "../shared/values/json.ts";

/** A complete JSON text, or a long one that is produced while it is read. Reading a long one can fail. */
export type ResponseBody = string | JsonText;

/** The number of characters up to which a response is sent whole. It is also the size of a longer response's chunks. */
const CHUNK_LENGTH = 1024 * 1024;

/** Returns a short text whole, and a long text in chunks. @throws Any error that occurs within the first chunk. */
export async function readAhead(text: JsonText): Promise<ResponseBody> {
  const chunks = joinPieces(text);
  const first = await chunks.next();
  if (first.done === true) return first.value;
  return (async function* () {
    try {
      yield first.value;
      yield yield* chunks;
    } finally {
      await chunks.return("");
    }
  })();
}

/** Yields full chunks, and returns the remainder. */
async function* joinPieces(text: JsonText): AsyncGenerator<string, string> {
  let chunk = "";
  const pacer = new Pacer();
  for await (const piece of text) {
    chunk += piece;
    if (chunk.length >= CHUNK_LENGTH) {
      yield chunk;
      chunk = "";
    }
    if (pacer.isDue) await pacer.pause();
  }
  return chunk;
}
