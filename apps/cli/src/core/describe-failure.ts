import { UserError } from "@mobilecoin-ts/operations";
import { resourceExhaustionOf } from "@mobilecoin-ts/runtime";

/**
 * The maximum number of lines in an error report. The limit keeps the first lines, which are the most useful, from
 * scrolling out of view.
 */
const MAX_LINES = 24;

/** The bullet that precedes each error in an `AggregateError`. */
const ITEM = "- ";

/** The status code that starts the message of a `ConnectError`, such as "[unavailable] ". */
const GRPC_CODE = /^(\[[a-z_]+\] )/;

interface Line {
  readonly indent: number;
  readonly text: string;
}

/**
 * Formats a failure for the user: the original error and its causes, then any cleanup errors, then the advice. A cause
 * that several errors share is printed once.
 */
export function describeFailure(failure: unknown): string {
  const first = firstFailure(failure);
  const lines = collect(failure, 0, "error: ", "", new Set());
  const shown = lines.slice(0, MAX_LINES).map(({ indent, text }) => `${"  ".repeat(indent)}${text}`);
  if (lines.length > MAX_LINES) shown.push(`  and ${lines.length - MAX_LINES} more`);
  shown.push(...exhaustionAdvice(first));
  if (first instanceof UserError && first.advice !== undefined) shown.push(`  ${first.advice}`);
  return shown.join("\n");
}

/** Returns a line of advice if a failure was caused by a full disk or an open-file limit. */
function exhaustionAdvice(failure: unknown): string[] {
  const exhaustion = resourceExhaustionOf(failure);
  if (exhaustion === undefined) return [];
  const { resource, code, path } = exhaustion;
  if (resource === "disk") {
    const disk = path === undefined ? "the disk" : `the disk that holds ${path}`;
    return [`  ${disk} is full; free some space, or raise the disk quota`];
  }
  return code === "ENFILE"
    ? ["  the system's open-file limit has been reached; raise fs.file-max"]
    : ["  the open-file limit has been reached; check it with ulimit -n, and raise it or LimitNOFILE"];
}

/** Returns the process exit code for a failure. */
export function exitCodeOf(failure: unknown): number {
  const first = firstFailure(failure);
  return first instanceof UserError ? first.exitCode : 1;
}

/** Returns the original failure, stripping away any cleanup errors that wrap it. */
function firstFailure(failure: unknown): unknown {
  return failure instanceof SuppressedError ? firstFailure(failure.suppressed) : failure;
}

/** Returns the lines of a failure and its causes. `above` holds the messages of the enclosing errors. */
function collect(failure: unknown, indent: number, label: string, above: string, seen: Set<unknown>): Line[] {
  if (seen.has(failure)) return [];
  seen.add(failure);
  if (failure instanceof SuppressedError) {
    return [
      ...collect(failure.suppressed, indent, label, above, seen),
      ...collect(failure.error, 1, "then, during cleanup: ", above, seen),
    ];
  }
  // Some errors include their cause in their own message. Avoid printing such a cause twice.
  const reason = failure instanceof Error && failure.cause instanceof Error ? failure.cause.message : "";
  const full = messageOf(failure);
  const message =
    full.endsWith(`: ${reason}`) && above.includes(reason) ? full.slice(0, -reason.length - 2) : full;
  // The status code and the text of a gRPC error may appear separately in the enclosing messages.
  const isShown = full.split(GRPC_CODE).every((part) => above.includes(part));
  const lines = isShown ? [] : [{ indent, text: `${label}${message}${codeOf(failure, message)}` }];
  const shown = `${above}\n${full}`;
  if (failure instanceof AggregateError) {
    for (const error of failure.errors)
      lines.push(...collect(error, isShown ? indent : indent + 1, isShown ? label : ITEM, shown, seen));
  }
  if (failure instanceof Error && failure.cause !== undefined) {
    const depth = label === ITEM ? indent + 1 : Math.max(indent, 1);
    lines.push(...collect(failure.cause, depth, "because: ", shown, seen));
  }
  return lines;
}

function messageOf(failure: unknown): string {
  if (!(failure instanceof Error)) return String(failure);
  // When several connection attempts fail, Node throws an AggregateError with an empty message.
  if (failure.message !== "" || failure instanceof AggregateError) return failure.message;
  return failure.name;
}

function codeOf(failure: unknown, message: string): string {
  if (!(failure instanceof Error) || !("code" in failure) || typeof failure.code !== "string") return "";
  return message.includes(failure.code) ? "" : ` [${failure.code}]`;
}
