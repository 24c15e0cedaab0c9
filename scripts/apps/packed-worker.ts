import { createHash } from "node:crypto";
import { packWords } from "../package/word-packing.ts";

/** The expression with which a module reads a worker's script that it has fetched, inside the list of a blob's parts. */
export const READ_SCRIPT = "await response.blob()";

/** The approximate number of characters that the page unpacks in one task. */
const PART_LENGTH = 60_000;

/**
 * Packs the script of a worker that starts from a blob, which saves about 6% of its download. Returns the packed text,
 * its hash, and the source of `starter` changed to unpack it.
 */
export function packWorker(script: string, starter: string): { text: string; hash: string; starter: string } {
  const { parts, unpack } = packWords([script]);
  const text = parts.join("");
  // No code starts with a semicolon, so a part can end after any of them.
  const unpacker = `async function unpackScript(text) {
    const parts = [];
    for (let start = 0, end; start < text.length; start = end) {
      end = text.indexOf(";", start + ${PART_LENGTH}) + 1 || text.length;
      parts.push(new Blob([(${unpack})(text.slice(start, end))]));
      // Reading a blob yields to the page, and unlike a timer it is not throttled in a background tab.
      await new Blob([" "]).text();
    }
    return parts;
  }`;
  return {
    text,
    hash: createHash("sha256").update(text).digest("base64url").slice(0, 8),
    starter: `${starter.replace(READ_SCRIPT, "...await unpackScript(await response.text())")}\n${unpacker}`,
  };
}
