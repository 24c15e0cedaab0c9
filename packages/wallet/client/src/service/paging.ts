/** The number of entries that one request reads. */
const PAGE_SIZE = 200;

interface Position {
  readonly after?: string | null | undefined;
}

/** Yields the entries of a feed or a list, until its cursor is null or stops advancing. */
export async function* pageByCursor<T>(
  start: Position,
  read: (page: {
    readonly after?: string;
    readonly limit: number;
  }) => Promise<readonly [readonly T[], cursor: string | null]>,
): AsyncGenerator<T> {
  for (let after = start.after || undefined; ; ) {
    const [entries, cursor] = await read({ limit: PAGE_SIZE, ...(after !== undefined && { after }) });
    yield* entries;
    if (cursor === null || cursor === after) return;
    after = cursor;
  }
}

/** Yields the values of a JSON-RPC list. New entries can push older ones onto the next page, where they are skipped. */
export async function* pageByOffset<T>(
  read: (page: { readonly offset: number; readonly limit: number }) => Promise<Readonly<Record<string, T>>>,
): AsyncGenerator<T> {
  const seen = new Set<string>();
  for (let offset = 0; ; offset += PAGE_SIZE) {
    const entries = Object.entries(await read({ offset, limit: PAGE_SIZE }));
    if (entries.length === 0) return;
    for (const [id, entry] of entries) {
      if (!seen.has(id)) yield entry;
      seen.add(id);
    }
  }
}
