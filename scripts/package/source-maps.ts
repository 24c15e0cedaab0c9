/**
 * Adds source maps to the client package, so that a stack trace names each frame's TypeScript file and line. The maps
 * have neither the sources' text nor exact columns, which together would almost double the package's size.
 */
import { posix } from "node:path";
import type { OutputChunk } from "rolldown";
import { OWN } from "./bundle.ts";
import { pathTo } from "./published.ts";

/** The directory under which stack traces show the sources, relative to the built files. It does not exist. */
const SOURCES_DIRECTORY = "../src";

const BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
/** Each digit of a variable-length quantity has five bits of the value. This bit shows that another digit follows. */
const CONTINUES = 32;

/** Returns `files` with a source map next to each chunk that has mapped code, and a link to it at the chunk's end. */
export function addSourceMaps(
  files: ReadonlyMap<string, string>,
  chunks: readonly OutputChunk[],
): Map<string, string> {
  const mapped = new Map(files);
  for (const { fileName, code, map } of chunks) {
    // A file that replaces its chunk has other code.
    if (!map?.sources.length || files.get(fileName) !== code) continue;
    const sources = map.sources.map((source) => pathTo(locateSource(source ?? ""), fileName));
    const mappings = keepLines(map.mappings);
    mapped.set(`${fileName}.map`, JSON.stringify({ version: 3, sources, names: [], mappings }));
    mapped.set(fileName, `${code.trimEnd()}\n//# sourceMappingURL=${posix.basename(fileName)}.map\n`);
  }
  return mapped;
}

/** Returns a source's path relative to the built files. It does not depend on the machine that built them. */
function locateSource(source: string): string {
  const path = source.replaceAll("\\", "/");
  const library = path.replace(/^.*node_modules\/|^(?:\.\.\/)*/, "libraries/");
  return posix.join(SOURCES_DIRECTORY, path.split(OWN)[1] ?? library);
}

/** Returns the mappings without names, and with only the segments at which a new source line starts (ECMA-426). */
function keepLines(mappings: string): string {
  // A segment is the generated column, the source, its line and its column. Each is relative to the previous segment.
  let skipped = [0, 0, 0, 0];
  const lines = mappings.split(";").map((line) => {
    const kept: string[] = [];
    skipped[0] = 0;
    for (const segment of line.split(",").filter(Boolean).map(decodeSegment)) {
      skipped = skipped.map((sum, field) => sum + (segment[field] ?? 0));
      const [, source, sourceLine] = skipped;
      if (segment.length === 1 || (kept.length > 0 && source === 0 && sourceLine === 0)) continue;
      kept.push(skipped.map(encodeNumber).join(""));
      skipped = [0, 0, 0, 0];
    }
    return kept.join(",");
  });
  return lines.join(";");
}

function decodeSegment(segment: string): number[] {
  const numbers: number[] = [];
  let value = 0;
  let shift = 0;
  for (const character of segment) {
    const digit = BASE64.indexOf(character);
    value += (digit % CONTINUES) << shift;
    shift += 5;
    if (digit >= CONTINUES) continue;
    numbers.push(value & 1 ? -(value >> 1) : value >> 1);
    value = 0;
    shift = 0;
  }
  return numbers;
}

function encodeNumber(number: number): string {
  let text = "";
  let rest = number < 0 ? (-number << 1) | 1 : number << 1;
  for (; rest >= CONTINUES; rest >>= 5) text += BASE64.charAt(CONTINUES + (rest % CONTINUES));
  return text + BASE64.charAt(rest);
}
