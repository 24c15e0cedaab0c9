import type { ContentsSource } from "./contents-source.ts";

/** Returns each archive once, so that none can confirm itself. Credentials, the scheme and a final slash do not distinguish URLs. */
export function listDistinctArchives<T extends string | ContentsSource>(archives: readonly T[]): T[] {
  return [...Map.groupBy(archives, identify).values()].map(([first]) => first!);
}

function identify(archive: string | ContentsSource): string | ContentsSource {
  if (typeof archive !== "string" || !URL.canParse(archive)) return archive;
  const { host, pathname, search } = new URL(archive);
  return `${host}${pathname.replace(/\/+$/, "")}${search}`;
}
