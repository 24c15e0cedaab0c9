import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { lmdbStore } from "@mobilecoin-ts/sdk/files";
import { type ListenAddress, type Logger, type MetricsRegistry, silentLogger } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { storeFolderOf, takeFolder } from "../backup/service-directory.ts";
import type { WalletEngine } from "../engine/engine.ts";
import { WalletServiceError } from "../engine/error.ts";
import { type EngineOptions, openEngine } from "../engine/open-engine.ts";
import { readMobilecoind } from "../migration/mobilecoind/read-mobilecoind.ts";
import { takeOver } from "../migration/take-over.ts";
import { EngineLock } from "../mobilecoind/engine-lock.ts";
import { Mobilecoind, type MobilecoindOptions } from "../mobilecoind/mobilecoind.ts";
import { type MobilecoindServerOptions, startMobilecoind } from "../mobilecoind/start-mobilecoind.ts";
import { startT3Reports, type T3ReportOptions } from "../mobilecoind/t3/t3-reports.ts";

/** A database of the reference's mobilecoind, and the sign that it was taken over. */
const FOREIGN_FILE = "data.mdb";
const TAKEN_OVER = "taken-over";

export interface MobilecoindServiceOptions
  extends Pick<EngineOptions, "network" | "scryptCostLog2">,
    Pick<MobilecoindOptions, "chainId" | "peers">,
    Pick<MobilecoindServerOptions, "allowedHosts" | "allowedOrigins"> {
  /** What `--mobilecoind-db` names: the reference's, whose monitors are taken over once, or this program's own. */
  readonly folder: string;
  readonly listen: ServiceUri | ListenAddress;
  /** Is told what the monitors receive. */
  readonly t3?: Pick<T3ReportOptions, "uri" | "apiKey" | "intervalMs">;
  readonly metrics?: MetricsRegistry;
  readonly logger?: Logger;
}

export interface MobilecoindService extends AsyncDisposable {
  readonly uri: ServiceUri;
  /** Whether a client has to bring the password first. */
  readonly isLocked: boolean;
  close(): Promise<void>;
}

/**
 * Serves mobilecoind's API alone, as the reference's mobilecoind does: a database without a password is open at once, any other when a client
 * has brought it.
 *
 * @throws WalletServiceError `InUse`, and as `openEngine`; ServiceError `Listen`, `AccessPolicy`
 */
export async function startMobilecoindService(
  options: MobilecoindServiceOptions,
): Promise<MobilecoindService> {
  const { folder, listen, allowedHosts, allowedOrigins, t3, metrics, logger = silentLogger } = options;
  await using parts = new AsyncDisposableStack();
  parts.adopt(takeFolder(folder), (taken) => taken.close());
  const store = lmdbStore(storeFolderOf(folder));
  parts.defer(() => store.close());
  const lock = new EngineLock({
    async open(passphrase) {
      const foreign = foreignMonitors(folder, passphrase);
      const engine = await openEngine({ ...options, store, passphrase });
      if (foreign !== undefined) await finishTakeOver(engine, foreign, folder);
      return engine;
    },
  });
  parts.defer(() => lock.engine?.[Symbol.asyncDispose]());
  await lock.unlock("").catch((error: unknown) => {
    if (!(error instanceof WalletServiceError && error.code === "WrongPassphrase")) throw error;
    logger.info("the database is locked until a client brings its password: UnlockDb");
  });
  const mobilecoind = new Mobilecoind({ ...options, engine: lock });
  const server = parts.use(
    await startMobilecoind({
      ...{ mobilecoind, listen, allowedHosts, allowedOrigins, logger },
      ...(metrics === undefined ? {} : { metrics }),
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

/** What the reference's mobilecoind had in the folder; undefined where it had nothing, or it was taken over. */
function foreignMonitors(folder: string, passphrase: string) {
  if (!existsSync(join(folder, FOREIGN_FILE)) || existsSync(join(folder, TAKEN_OVER))) return undefined;
  return readMobilecoind(folder, hexToBytes(passphrase));
}

async function finishTakeOver(
  engine: WalletEngine,
  foreign: ReturnType<typeof readMobilecoind>,
  folder: string,
): Promise<void> {
  try {
    await takeOver(engine, foreign);
    writeFileSync(join(folder, TAKEN_OVER), "");
  } catch (error) {
    await engine[Symbol.asyncDispose]();
    throw error;
  }
}
