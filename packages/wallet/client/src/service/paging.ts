import type { RequestOptions } from "./transport.ts";

/** The number of entries that one request reads. */
const PAGE_SIZE = 200;

interface Position {
  readonly after?: string | null | undefined;
}

export type ReadPage<T> = (page: {
  readonly after?: string;
  readonly limit: number;
}) => Promise<readonly [readonly T[], cursor: string | null]>;

/** Yields the entries of a feed or a list, until its cursor is null or stops advancing. Returns the last position. */
export async function* pageByCursor<T>(
  start: Position,
  read: ReadPage<T>,
  options: RequestOptions | undefined,
): AsyncGenerator<T, string | undefined> {
  for (let after = start.after || undefined; ;) {
    const [entries, cursor] = await read({ limit: PAGE_SIZE, ...(after !== undefined && { after }) });
    yield* yieldUntilAborted(entries, options);
    if (cursor === null || cursor === after) return after;
    after = cursor;
  }
}

/** Yields the values of a JSON-RPC list. New entries can push older ones onto the next page, where they are skipped. */
export async function* pageByOffset<T>(
  read: (page: { readonly offset: number; readonly limit: number }) => Promise<Readonly<Record<string, T>>>,
  options: RequestOptions | undefined,
): AsyncGenerator<T> {
  const seen = new Set<string>();
  for (let offset = 0; ; offset += PAGE_SIZE) {
    const entries = Object.entries(await read({ offset, limit: PAGE_SIZE }));
    if (entries.length === 0) return;
    for (const [id, entry] of yieldUntilAborted(entries, options)) {
      if (!seen.has(id)) yield entry;
      seen.add(id);
    }
  }
}

/** Yields the entries of a page. @throws The signal's reason, as soon as it has aborted. */
export function* yieldUntilAborted<T>(
  entries: readonly T[],
  options: RequestOptions | undefined,
): Generator<T> {
  for (const entry of entries) {
    options?.signal?.throwIfAborted();
    yield entry;
  }
}
