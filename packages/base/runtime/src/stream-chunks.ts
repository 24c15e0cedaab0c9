/**
 * Yields the chunks of a stream, such as a response body, and cancels the stream if the loop exits early. Use this instead of
 * `for await` on the stream itself, which Safari and Chrome before 124 do not support.
 */
export async function* streamChunks<T>(stream: ReadableStream<T> | null | undefined): AsyncGenerator<T> {
  const reader = stream?.getReader();
  if (reader === undefined) return;
  try {
    for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
  } finally {
    // Cancelling rejects if the stream has failed, and `read` has already thrown that error.
    await reader.cancel().catch(() => {});
  }
}
