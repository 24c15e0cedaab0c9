/**
 * Any text that a command prints can come from a stranger, a file or a server, so commands write to streams that escape
 * control characters. The escapes have JSON's syntax, so JSON output still parses to the same values.
 */
import type { Writable } from "node:stream";

/** The C0 and C1 controls, the bidirectional controls, and Unicode's line and paragraph separators. */
const CONTROL = /[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

const CONTROL_EXCEPT_LAYOUT = new RegExp(String.raw`(?!\t|\r?\n)${CONTROL.source}`, "gu");

const rawStreams = new WeakMap<Writable, Writable>();

/** Returns text whose control characters are written as in `\u001b`, except for tabs and line ends. */
export function escapeControls(text: string): string {
  return text.replace(CONTROL_EXCEPT_LAYOUT, escapeCharacter);
}

/** Works like `escapeControls`, but also escapes tabs and line ends, so that the text cannot imitate another line. */
export function escapeLine(text: string): string {
  return text.replace(CONTROL, escapeCharacter);
}

function escapeCharacter(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/**
 * Returns a view of a stream that applies `escapeControls` to every string, and writes bytes unchanged. Unlike a
 * `Transform`, it has no buffer, so the stream's ordering, errors and back-pressure stay the same.
 */
export function escapeStream<Stream extends Writable>(stream: Stream): Stream {
  if (rawStreams.has(stream)) return stream;
  const write = (chunk: unknown, ...rest: readonly unknown[]): unknown =>
    Reflect.apply(stream.write, stream, [typeof chunk === "string" ? escapeControls(chunk) : chunk, ...rest]);
  const view = new Proxy(stream, {
    get: (_, name) => (name === "write" ? write : Reflect.get(stream, name)),
  });
  rawStreams.set(view, stream);
  return view;
}

/** Returns the stream behind a view from `escapeStream`, for code that moves the cursor. */
export function getRawStream(stream: Writable): Writable {
  return rawStreams.get(stream) ?? stream;
}
