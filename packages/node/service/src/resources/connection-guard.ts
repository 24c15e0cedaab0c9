import type { Server, Socket } from "node:net";
import type { Logger } from "../logger.ts";
import { logExhaustion } from "./exhaustion-log.ts";
import { logThrottle } from "./log-throttle.ts";
import { countOpenFiles, openFileLimit } from "./open-files.ts";

/** The fraction of the open-file limit above which silent connections are closed. */
const HIGH_WATER_MARK = 0.9;

/** The maximum age of a count of open files, in milliseconds. Counting takes time in proportion to the result. */
export const COUNT_INTERVAL_MS = 1_000;

/**
 * Keeps connections that send nothing from using up the process's file descriptors. When none are left, libuv accepts
 * and closes new connections without reporting an error, so the shortage can only be detected by counting.
 */
class ConnectionGuard {
  readonly #connections = new Set<Socket>();
  /** The connections that have not yet been seen to send anything, oldest first. */
  readonly #silent = new Set<Socket>();
  readonly #isWarningDue = logThrottle();
  #limit = Number.POSITIVE_INFINITY;
  /** The number of open files that were not accepted connections at the last count. */
  #otherFiles = 0;
  #countedAt = Number.NEGATIVE_INFINITY;

  /** Tracks a listener's connections, and logs if it drops any because of its `maxConnections`. */
  protect(server: Server, logger: Logger): void {
    server.on("connection", (socket) => {
      this.#connections.add(socket);
      socket.once("close", () => this.#forget(socket));
      if (performance.now() - this.#countedAt > COUNT_INTERVAL_MS) this.#count(logger);
      this.#makeRoom(logger);
      // Add it last, because it has not had a chance to send anything.
      this.#silent.add(socket);
    });
    const isDue = logThrottle();
    server.on("drop", () => {
      if (isDue("drop"))
        logger.warn({ limit: server.maxConnections }, "connection dropped: connection limit reached");
    });
  }

  /** Counts the open files. If they are near the limit, logs that and closes silent connections. */
  check(logger: Logger): void {
    this.#count(logger);
    this.#makeRoom(logger);
  }

  get #open(): number {
    return this.#otherFiles + this.#connections.size;
  }

  #count(logger: Logger): void {
    this.#countedAt = performance.now();
    const [limit, open] = [openFileLimit(), countOpenFiles()];
    if (limit === undefined || open === undefined) return;
    this.#limit = limit;
    if (open === "exhausted")
      logExhaustion(logger, { resource: "openFiles", code: "EMFILE", path: undefined });
    this.#otherFiles = (open === "exhausted" ? Math.max(limit, this.#open) : open) - this.#connections.size;
  }

  #makeRoom(logger: Logger): void {
    const mark = HIGH_WATER_MARK * this.#limit;
    if (this.#open <= mark) return;
    if (this.#isWarningDue(`${this.#limit}`)) {
      logger.warn(
        { open: this.#open, limit: this.#limit, connections: this.#connections.size },
        "close to the open-file limit, so connections that have sent nothing are being closed; raise LimitNOFILE or ulimit -n",
      );
    }
    for (const socket of this.#silent) {
      if (this.#open <= mark) return;
      this.#silent.delete(socket);
      if (socket.bytesRead > 0) continue;
      this.#forget(socket);
      socket.destroy();
    }
  }

  #forget(socket: Socket): void {
    this.#connections.delete(socket);
    this.#silent.delete(socket);
  }
}

/** The guard for all listeners, which share the process's limit. */
export const connectionGuard: ConnectionGuard = new ConnectionGuard();
