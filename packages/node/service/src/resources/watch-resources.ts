import { statfsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { listExpiries } from "../certificates/expiry.ts";
import type { Logger } from "../logger.ts";
import type { MetricsRegistry } from "../metrics.ts";
import { COUNT_INTERVAL_MS, connectionGuard } from "./connection-guard.ts";
import { logThrottle } from "./log-throttle.ts";

/** The available space below which a disk counts as full. Writes start to fail before it reaches zero. */
const FULL_BYTES = 1024 * 1024;

const EXPIRY_INTERVAL_MS = 60_000;

export interface WatchResourcesOptions {
  /** The files and directories that hold the server's data. They do not need to exist yet. */
  readonly paths: readonly string[];
  readonly logger: Logger;
  readonly metrics?: MetricsRegistry | undefined;
}

interface DiskSpace {
  readonly path: string;
  readonly availableBytes: number;
  readonly sizeBytes: number;
  readonly isFull: boolean;
}

/**
 * Logs when the process runs out of file descriptors or one of its disks is full, and publishes the disks' usage as
 * metrics. The checks run every second, and once more on disposal, to explain a failure that stopped the server.
 * Expired certificates are logged once a minute.
 */
export function watchResources({ paths, logger, metrics }: WatchResourcesOptions): Disposable {
  const disks = () => paths.flatMap((path) => diskSpaceOf(path) ?? []);
  metrics?.gauge({
    name: "disk_available_bytes",
    help: "Available space on the file system that holds each ledger, database, archive and state file. It does not reflect a quota.",
    labels: ["path"],
    collect: (gauge) => {
      for (const { path, availableBytes } of disks()) gauge.set({ path }, availableBytes);
    },
  });
  metrics?.gauge({
    name: "disk_size_bytes",
    help: "Size of the file system that holds each ledger, database, archive and state file",
    labels: ["path"],
    collect: (gauge) => {
      for (const { path, sizeBytes } of disks()) gauge.set({ path }, sizeBytes);
    },
  });
  const isDue = logThrottle();
  const check = (): void => {
    connectionGuard.check(logger);
    for (const { path, availableBytes, isFull } of disks()) {
      if (isFull && isDue(path))
        logger.error({ path, availableBytes }, "the disk is full; free some space, or raise the disk quota");
    }
  };
  check();
  const timer = setInterval(check, COUNT_INTERVAL_MS).unref();
  const expiryTimer = setInterval(() => logExpired(logger), EXPIRY_INTERVAL_MS).unref();
  return {
    [Symbol.dispose]() {
      clearInterval(timer);
      clearInterval(expiryTimer);
      check();
    },
  };
}

function logExpired(logger: Logger): void {
  for (const { kind, source, expiresAt } of listExpiries()) {
    if (expiresAt > Date.now()) continue;
    const expiredAt = new Date(expiresAt).toISOString();
    logger.error(
      { kind, source, expiredAt },
      "a certificate or attestation collateral has expired; renew it",
    );
  }
}

/** Returns the usage of the file system that holds a path or will hold it, or undefined if it has no known size. */
function diskSpaceOf(path: string, location = resolve(path)): DiskSpace | undefined {
  try {
    const { bavail, blocks, bsize, files, ffree } = statfsSync(location);
    if (blocks === 0) return undefined;
    // Without a free inode, the remaining space cannot be used for new files.
    const availableBytes = files > 0 && ffree === 0 ? 0 : bavail * bsize;
    return { path, availableBytes, sizeBytes: blocks * bsize, isFull: availableBytes < FULL_BYTES };
  } catch {
    return dirname(location) === location ? undefined : diskSpaceOf(path, dirname(location));
  }
}
