import { reasonOf } from "@mobilecoin-ts/runtime";
import { readArchiveBlock } from "../archive-file.ts";
import { ArchiveFile, type FileRow } from "../check-file.ts";
import { type VerifiedBlock, verifyBlock } from "../verified-block.ts";
import type { Answer, BlockRequest, Request } from "./messages.ts";

/** The number of rows per batch. Verifying one batch takes a few tens of milliseconds. */
const ROWS_PER_BATCH = 25;

/** Handles the page's requests independently of each other. */
export class VerificationServer {
  readonly #files = new Map<number, ArchiveFile>();
  readonly #tell: (answer: Answer) => void;

  constructor(tell: (answer: Answer) => void) {
    this.#tell = tell;
  }

  async answer(request: Request): Promise<void> {
    const { id } = request;
    try {
      switch (request.ask) {
        case "block":
          this.#tell({ id, kind: "verified", verified: verifiedBlock(request.block) });
          break;
        case "file":
          await this.#checkFile(id, request.bytes);
          break;
        case "fileBlock": {
          const file = this.#files.get(request.file);
          if (file === undefined) throw new Error("the file is closed");
          this.#tell({ id, kind: "verified", verified: file.block(request.position) });
          break;
        }
        case "close":
          this.#files.delete(request.file);
      }
    } catch (error) {
      this.#tell({ id, kind: "failure", reason: reasonOf(error) });
    }
  }

  async #checkFile(id: number, bytes: Uint8Array): Promise<void> {
    const file = new ArchiveFile(bytes);
    this.#files.set(id, file);
    this.#tell({ id, kind: "blockCount", blockCount: file.blockCount });
    let rows: FileRow[] = [];
    for (const row of file.rows()) {
      rows.push(row);
      if (rows.length < ROWS_PER_BATCH) continue;
      this.#tell({ id, kind: "rows", rows, isLast: false });
      rows = [];
      // Yield so that other requests can run, including one that closes the file.
      await new Promise((resolve) => setTimeout(resolve));
      if (!this.#files.has(id)) return;
    }
    this.#tell({ id, kind: "rows", rows, isLast: true });
  }
}

function verifiedBlock({ parentFile, ...block }: BlockRequest): VerifiedBlock {
  const parent = parentFile && readArchiveBlock(parentFile).data?.block;
  return verifyBlock({ ...block, parent });
}
