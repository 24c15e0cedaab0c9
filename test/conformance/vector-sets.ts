import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliDecompressSync } from "node:zlib";

/** A row of a `.jsonl` file. The caller specifies the expected type. */
type VectorRow = Readonly<Record<string, unknown>>;

/** A directory of compressed vectors, with one subdirectory per subject. Paths never include the `.br` extension. */
export class VectorSet {
  readonly #directory: string;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Parses a `.jsonl` file, which has one JSON object per line. An empty file has no rows. */
  rows<Row = VectorRow>(path: string): Row[] {
    return this.text(path)
      .split("\n")
      .filter((line) => line.trim() !== "")
      .map((line) => JSON.parse(line) as Row);
  }

  text(path: string): string {
    return brotliDecompressSync(readFileSync(join(this.#directory, `${path}.br`))).toString();
  }

  /** Returns every file in the subject directories as a sorted list of `subject/path`. */
  files(): string[] {
    return readdirSync(this.#directory, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => relative(this.#directory, join(entry.parentPath, entry.name)))
      .map((path) => path.replaceAll("\\", "/").replace(/\.br$/, ""))
      .filter((path) => path.includes("/"))
      .sort();
  }
}

/** The vectors that the reference generated. They are part of the repository. */
export const referenceVectors = new VectorSet(fileURLToPath(new URL("./vectors", import.meta.url)));
