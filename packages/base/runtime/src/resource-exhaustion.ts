/** An operating system resource that has run out. */
export interface ResourceExhaustion {
  readonly resource: "disk" | "openFiles";
  /** The system's name for the error, such as `ENOSPC`. */
  readonly code: string;
  /** The file or directory that the failed operation used, if any error in the chain names it. */
  readonly path: string | undefined;
}

const RESOURCES: ReadonlyMap<string, ResourceExhaustion["resource"]> = new Map([
  ["ENOSPC", "disk"],
  ["EDQUOT", "disk"],
  ["EMFILE", "openFiles"],
  ["ENFILE", "openFiles"],
]);

/** The error numbers that LMDB reports instead of names. EDQUOT is 122 on Linux and 69 on macOS. */
const ERROR_NAMES: ReadonlyMap<unknown, string> = new Map([
  [23, "ENFILE"],
  [24, "EMFILE"],
  [28, "ENOSPC"],
  [69, "EDQUOT"],
  [122, "EDQUOT"],
]);

const SQLITE_FULL = 13;

/** The maximum depth of nested causes to search. It also ends the search if the causes form a cycle. */
const MAX_DEPTH = 8;

/**
 * Returns the resource whose exhaustion caused an error, or undefined if the error has another cause. It recognizes the
 * errors of Node.js, LMDB and SQLite, including nested ones. Messages are ignored, because they may come from a remote
 * server.
 */
export function resourceExhaustionOf(error: unknown): ResourceExhaustion | undefined {
  return search(error, undefined, 0);
}

function search(
  error: unknown,
  outerPath: string | undefined,
  depth: number,
): ResourceExhaustion | undefined {
  if (!(error instanceof Error) || depth > MAX_DEPTH) return undefined;
  const data = field(error, "data");
  const paths = [field(error, "path"), field(data, "file"), field(data, "folder")];
  const path = paths.find((candidate) => typeof candidate === "string") ?? outerPath;
  const code = codeOf(error);
  const resource = RESOURCES.get(code);
  // Node.js also reports ENOSPC if the system runs out of file watchers.
  if (resource !== undefined && field(error, "syscall") !== "watch") return { resource, code, path };
  const aggregated: readonly unknown[] = error instanceof AggregateError ? error.errors : [];
  for (const inner of [error.cause, field(error, "suppressed"), ...aggregated]) {
    const found = search(inner, path, depth + 1);
    if (found !== undefined) return found;
  }
  return undefined;
}

function codeOf(error: Error): string {
  if (field(error, "errcode") === SQLITE_FULL) return "ENOSPC";
  const code = field(error, "code");
  if (typeof code === "string") return code;
  // Subclasses such as DOMException use the same numbers with other meanings.
  return error.name === "Error" ? (ERROR_NAMES.get(code) ?? "") : "";
}

function field(value: unknown, name: string): unknown {
  return typeof value === "object" && value !== null ? Reflect.get(value, name) : undefined;
}
