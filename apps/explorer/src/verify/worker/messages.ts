import type { BlockToCheck } from "../check-block.ts";
import type { FileRow } from "../check-file.ts";
import type { VerifiedBlock } from "../verified-block.ts";

/** A block submitted for verification. */
export interface BlockRequest extends Pick<BlockToCheck, "bytes" | "copies" | "shown" | "signatures"> {
  /** The previous block's archive file. */
  readonly parentFile?: Uint8Array | undefined;
}

/** A request to the worker. Every response echoes its `id`. */
export type Request = { readonly id: number } & (
  | { readonly ask: "block"; readonly block: BlockRequest }
  /** The file stays open under the request's ID until it is closed. */
  | { readonly ask: "file"; readonly bytes: Uint8Array }
  | { readonly ask: "fileBlock"; readonly file: number; readonly position: number }
  | { readonly ask: "close"; readonly file: number }
);

export type Answer = { readonly id: number } & (
  | { readonly kind: "verified"; readonly verified: VerifiedBlock }
  | { readonly kind: "blockCount"; readonly blockCount: number }
  /** The next batch of a file's rows. `isLast` is true for the final batch. */
  | { readonly kind: "rows"; readonly rows: readonly FileRow[]; readonly isLast: boolean }
  | { readonly kind: "failure"; readonly reason: string }
);
