import { CodedError } from "@mobilecoin-ts/runtime";
/** The reason that an oblivious map operation failed. The map is unusable after `Damaged` or `StashFull`. */
export type ObliviousErrorCode =
  /** The map has no room for another entry. */
  | "Full"
  /** The capacity is too large, or the runtime cannot allocate the memory for it. */
  | "Memory"
  /** A key or value has the wrong length, or a key is all zeros. */
  | "Argument"
  /** The data in external storage differs from what was last written, or a partition's thread has failed. */
  | "Damaged"
  /** The ORAM stash overflowed. This is extremely unlikely, and no access pattern can force it. */
  | "StashFull";

export class ObliviousError extends CodedError<ObliviousErrorCode> {
  constructor(code: ObliviousErrorCode, message: string, cause?: unknown) {
    super("ObliviousError", code, message, { cause });
  }
}
