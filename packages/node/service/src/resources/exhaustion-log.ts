import { type ResourceExhaustion, resourceExhaustionOf } from "@mobilecoin-ts/runtime";
import type { Logger } from "pino";
import { logThrottle } from "./log-throttle.ts";
import { openFileLimit } from "./open-files.ts";

/** The throttle of each logger. */
const throttles = new WeakMap<Logger, ReturnType<typeof logThrottle>>();

/** Logs that a resource has run out, with the limit or the path. Each resource is logged at most once a minute. */
export function logExhaustion(logger: Logger, { resource, code, path }: ResourceExhaustion): void {
  const isDue = throttles.get(logger) ?? logThrottle();
  throttles.set(logger, isDue);
  if (!isDue(resource)) return;
  if (resource === "disk") {
    logger.error({ code, path }, "the disk is full; free some space, or raise the disk quota");
  } else if (code === "ENFILE") {
    logger.error({ code }, "the system's open-file limit has been reached; raise fs.file-max");
  } else {
    logger.error(
      { code, limit: openFileLimit() },
      "the open-file limit has been reached, so connections and files cannot be opened; raise LimitNOFILE or ulimit -n",
    );
  }
}

/** Logs the exhausted resource if one caused the error in a log entry's `err` field. */
export function logExhaustionIn(logger: Logger, fields: unknown): void {
  if (typeof fields !== "object" || fields === null || !("err" in fields)) return;
  const exhaustion = resourceExhaustionOf(fields.err);
  if (exhaustion !== undefined) logExhaustion(logger, exhaustion);
}
