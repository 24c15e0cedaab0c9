/** A location that archive files are written to. Paths are relative and use forward slashes. */
export interface ArchiveDestination {
  /** The name to use in logs. It contains no credentials. */
  readonly name: string;
  exists(path: string, signal?: AbortSignal): Promise<boolean>;
  /** Returns the contents of a file, or undefined if it does not exist. */
  read(path: string, signal?: AbortSignal): Promise<Uint8Array | undefined>;
  /** Writes a file atomically. */
  write(path: string, bytes: Uint8Array, signal?: AbortSignal): Promise<void>;
  /** Writes a file atomically from its parts, without holding all of them in memory. If omitted, `write` is used. */
  writeParts?(path: string, parts: AsyncIterable<Uint8Array>, signal?: AbortSignal): Promise<void>;
}
