import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliDecompressSync } from "node:zlib";

/** A row of a `.jsonl` file or an element of `cases.json`. The caller specifies the expected type. */
export type VectorRow = Readonly<Record<string, unknown>>;

/** A directory of vectors, with one subdirectory per subject. Paths never include the `.br` extension. */
export class VectorSet {
  readonly #directory: string;
  readonly #isCompressed: boolean;

  constructor(directory: string, { isCompressed }: { readonly isCompressed: boolean }) {
    this.#directory = directory;
    this.#isCompressed = isCompressed;
  }

  /** Parses a `.jsonl` file, which has one JSON object per line. An empty file has no rows. */
  rows<Row = VectorRow>(path: string): Row[] {
    return this.text(path)
      .split("\n")
      .filter((line) => line.trim() !== "")
      .map((line) => JSON.parse(line) as Row);
  }

  text(path: string): string {
    return new TextDecoder().decode(this.bytes(path));
  }

  bytes(path: string): Uint8Array {
    const file = join(this.#directory, path);
    return new Uint8Array(
      this.#isCompressed ? brotliDecompressSync(readFileSync(`${file}.br`)) : readFileSync(file),
    );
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
export const referenceVectors = new VectorSet(fileURLToPath(new URL("./vectors", import.meta.url)), {
  isCompressed: true,
});
