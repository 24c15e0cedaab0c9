import { decodeText } from "@mobilecoin-ts/documents";

/** Returns a file's text. @throws DocumentError unless the file is UTF-8, or UTF-16 with a byte order mark. */
export async function readTextFile(file: Blob): Promise<string> {
  return decodeText(new Uint8Array(await file.arrayBuffer()));
}
