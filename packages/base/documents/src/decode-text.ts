import { getBOMEncoding } from "@exodus/bytes/encoding-lite.js";
import { DocumentError } from "./error.ts";
import { positionAt } from "./position.ts";

export interface TextOptions {
  /** The name to use in error messages, usually the file name. */
  readonly name?: string | undefined;
  /** The maximum number of bytes to read. Defaults to 64 MiB. */
  readonly maxBytes?: number | undefined;
}

interface DecodeOptions extends TextOptions {
  /** The encoding of a file without a byte order mark, as a label that `TextDecoder` accepts. Defaults to UTF-8. */
  readonly encoding?: string | undefined;
}

export const MAX_TEXT_BYTES = 64 * 1024 * 1024;

/**
 * Decodes a text file in the encoding of its byte order mark (BOM), or else in `encoding`. Removes the BOM and preserves line endings.
 *
 * @throws DocumentError `Malformed` with the position of the first invalid character, or `LimitExceeded`.
 */
export function decodeText(bytes: Uint8Array, options: DecodeOptions = {}): string {
  const { name, encoding = "utf-8", maxBytes = MAX_TEXT_BYTES } = options;
  if (bytes.length > maxBytes) throw tooLong(maxBytes, name);

  const decoder = new TextDecoder(getBOMEncoding(bytes) ?? encoding, { fatal: true });
  let text: string;
  try {
    text = decoder.decode(bytes);
  } catch {
    // The decoder's error has no position, so find the first character that a lenient decoder replaces.
    const damaged = new TextDecoder(decoder.encoding).decode(bytes);
    const reason = `invalid ${decoder.encoding.toUpperCase()} character: save the file with UTF-8 encoding`;
    throw new DocumentError("Malformed", reason, { name, ...positionAt(damaged, damaged.indexOf("\uFFFD")) });
  }

  if (text.includes("\0")) {
    const reason =
      "unexpected NUL byte: the file is binary, or UTF-16 without a byte order mark; save it with UTF-8 encoding";
    throw new DocumentError("Malformed", reason, { name, ...positionAt(text, text.indexOf("\0")) });
  }
  // Concatenating files can leave several BOMs in a row.
  return text.replace(/^\uFEFF+/, "");
}

export function tooLong(maxBytes: number, name: string | undefined): DocumentError {
  const most = maxBytes >= 2 ** 20 ? `${Math.floor(maxBytes / 2 ** 20)} MiB` : `${maxBytes} bytes`;
  return new DocumentError("LimitExceeded", `the input exceeds the size limit of ${most}`, {
    name,
  });
}
