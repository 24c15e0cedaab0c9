import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { pathExists } from "@mobilecoin-ts/runtime/files";
import { type ListenAddress, type Logger, type MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { EngineLock } from "../../api/mobilecoind/engine-lock.ts";
import { Mobilecoind, type MobilecoindOptions } from "../../api/mobilecoind/mobilecoind.ts";
import { type MobilecoindServerOptions, startMobilecoind } from "../../api/mobilecoind/start-mobilecoind.ts";
import { startT3Reports, type T3ReportOptions } from "../../api/mobilecoind/t3/t3-reports.ts";
import type { EngineOptions } from "../../engine/open-engine.ts";
import { requireApiKey } from "../../guard/startup-key.ts";
import { WalletServiceError } from "../../model/error.ts";
import { lockDirectory } from "../../storage/service-directory.ts";
import { takeOver } from "../migration/migrate.ts";
import { readMobilecoind } from "../migration/mobilecoind/read-mobilecoind.ts";
import { openDirectory } from "./open-directory.ts";

/**
 * The name of the reference mobilecoind's database file. The next constant names the marker file that indicates that
 * this database has been migrated.
 */
const REFERENCE_DATABASE_FILE = "data.mdb";
const MIGRATED_MARKER = "taken-over";

export interface MobilecoindServiceOptions
  extends Pick<EngineOptions, "network" | "watcher" | "scryptCostLog2">,
    Pick<MobilecoindOptions, "chainId" | "peers">,
    Pick<MobilecoindServerOptions, "allowedHosts" | "allowedOrigins" | "apiKey" | "noApiKey" | "status"> {
  /**
   * The `--mobilecoind-db` directory. If it holds a database of the reference's mobilecoind, its monitors are migrated
   * once.
   */
  readonly folder: string;
  readonly listen: ServiceUri | ListenAddress;
  /** The T3 service to which the monitors' payments are reported. */
  readonly t3?: Pick<T3ReportOptions, "uri" | "apiKey" | "intervalMs">;
  readonly metrics?: MetricsRegistry;
  readonly logger?: Logger;
}

export interface MobilecoindService extends AsyncDisposable {
  readonly uri: ServiceUri;
  /** Whether a client must supply the password before the service can be used. */
  readonly isLocked: boolean;
  close(): Promise<void>;
}

/**
 * Starts a service that serves only mobilecoind's API. As in the reference mobilecoind, a database without a password
 * opens immediately, and a password-protected database opens once a client supplies the password.
 *
 * @throws WalletServiceError `ApiKeyRequired` before anything is changed, `InUse`, `StoreTooNew`, `StoreDamaged`;
 * the `SdkError`s of a store; ServiceError `Listen`, `AccessPolicy`
 */
export async function startMobilecoindService(
  options: MobilecoindServiceOptions,
): Promise<MobilecoindService> {
  const { folder, listen, allowedHosts, allowedOrigins, t3, metrics, logger = silentLogger } = options;
  requireApiKey(options);
  await using parts = new AsyncDisposableStack();
  parts.adopt(lockDirectory(folder), (taken) => taken.close());
  // The engine may open after startup, and must close after the server.
  const engineParts = parts.use(new AsyncDisposableStack());
  const lock = new EngineLock({
    async open(passphrase) {
      const unmigrated = readUnmigratedDatabase(folder, passphrase);
      await using opening = new AsyncDisposableStack();
      const engine = await openDirectory(folder, { ...options, passphrase }, opening);
      if (unmigrated !== undefined) {
        await takeOver(engine, unmigrated);
        writeFileSync(join(folder, MIGRATED_MARKER), "");
      }
      engineParts.use(opening.move());
      return engine;
    },
  });
  await lock.unlock("").catch((error: unknown) => {
    if (!(error instanceof WalletServiceError && error.code === "WrongPassphrase")) throw error;
    logger.info("the database is locked until a client calls UnlockDb with its password");
  });
  const mobilecoind = new Mobilecoind({ ...options, engine: lock });
  const server = parts.use(
    await startMobilecoind({
      ...{ mobilecoind, listen, allowedHosts, allowedOrigins, logger },
      apiKey: options.apiKey,
      noApiKey: options.noApiKey,
      ...(metrics === undefined ? {} : { metrics }),
      ...(options.status && { status: options.status }),
    }),
  );
  if (t3 !== undefined) {
    let reports: AsyncDisposable | undefined;
    void lock.opened.then(() => {
      reports = startT3Reports({ ...t3, mobilecoind, logger });
    });
    parts.defer(() => reports?.[Symbol.asyncDispose]());
  }
  const running = parts.move();
  const close = () => running.disposeAsync();
  return {
    uri: server.uri,
    get isLocked() {
      return lock.engine === undefined;
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

/**
 * Reads the reference's mobilecoind database in a directory. Returns undefined if there is none, or if it has already
 * been migrated.
 */
function readUnmigratedDatabase(directory: string, passphrase: string) {
  if (!pathExists(join(directory, REFERENCE_DATABASE_FILE)) || pathExists(join(directory, MIGRATED_MARKER)))
    return undefined;
  return readMobilecoind(directory, hexToBytes(passphrase));
}
