import { statSync } from "node:fs";
import { parseEnv } from "node:util";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { copyOriginLedger } from "@mobilecoin-ts/ledger-store";
import { UserError } from "@mobilecoin-ts/operations";
import { watchArchives } from "@mobilecoin-ts/operations/chain";
import type { Network } from "@mobilecoin-ts/sdk";
import {
  type EngineOptions,
  startT3Reports,
  startWalletService,
  type WalletService,
  WalletServiceError,
} from "@mobilecoin-ts/wallet-service";
import { StoreCheck, startLedgerService } from "@mobilecoin-ts/wallet-service/internal";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import { connectEmulator } from "../../../ledger-device/emulator-transport.ts";
import {
  ledgerDirectoryOf,
  type NetworkSourceOptions,
  openNetworkSource,
} from "../../../network/network-source.ts";
import { OfflineLedger } from "../../../network/offline-ledger.ts";
import type { DeviceOptions } from "../../../options/device-options.ts";
import { runServer, type ServerRun } from "../../../server/server-options.ts";
import { warnIfSyncUnfinished } from "../../../terminal/kept-blocks.ts";
import { normalizeApiKey } from "../../../terminal/secret-text.ts";
import { printLine, type Terminal } from "../../../terminal/terminal.ts";
import { type MigrationOptions, readWalletToMigrate } from "./migration-source.ts";
import { changedPassphrase, type Passphrases, readPassphrases, tryPassphrases } from "./passphrase.ts";
import { offlineChainId, type ServiceNetworkOptions, serviceNetwork } from "./service-network.ts";
import { type StoreOptions, storeLocationOf, storeNameOf } from "./store-location.ts";

export interface WalletServiceOptions
  extends NetworkSourceOptions,
    ServiceNetworkOptions,
    StoreOptions,
    MigrationOptions,
    DeviceOptions {
  readonly leaseSeconds: number;
  readonly ledgerOnly?: boolean;
  readonly noApiKey?: boolean;
  readonly offline?: boolean;
  readonly validator?: string;
  readonly ledgerDbBootstrap?: string;
  readonly watcherDb?: string;
  readonly passphraseFile?: string;
  readonly standby: boolean;
  readonly takeOver?: string;
  readonly listenHost: string;
  readonly listenPort: number;
  readonly checkoutHost: string;
  readonly checkoutPort?: number;
  readonly checkoutUrl?: string;
  readonly checkoutName?: string;
  readonly checkoutWalletUrl?: string;
  readonly allowedHost: readonly string[];
  readonly allowedOrigin: readonly string[];
  readonly depositsWebhookUrl?: string;
  readonly t3Uri?: ServiceUri;
  readonly t3ApiKey?: string;
  readonly merge?: NonNullable<EngineOptions["merging"]>;
  readonly outputPool?: NonNullable<EngineOptions["pool"]>;
  readonly moveInvoiceFunds?: ReadonlyMap<bigint, bigint>;
  readonly moveInvoiceFundsAfter?: number;
  readonly noMoveInvoiceFunds?: boolean;
  readonly mobilecoind: boolean;
  readonly mobilecoindListenUri: ServiceUri;
  readonly mobilecoindJsonPort: number;
  /** Whether each of mobilecoind's APIs has its default address, because the operator did not specify one. */
  readonly optionalApis: { readonly grpc: boolean; readonly json: boolean };
  readonly log: string;
}

/** The network and the API key, which are checked before the server starts. */
interface Settings {
  readonly network: Network | undefined;
  readonly chainId: string;
  readonly apiKey: string | undefined;
}

const SERVER = { logName: "mc_wallet_service", name: "Wallet Service", program: "mobilecoind", config: {} };

const WITHOUT_WALLET =
  "to serve only the ledger, as full-service does without --wallet-db, pass --ledger-only";

/** Runs the wallet service until it is interrupted. @throws UserError for invalid options; any error from `startWalletService`. */
export async function runWalletService(options: WalletServiceOptions, terminal: Terminal): Promise<void> {
  if (options.ledgerOnly) return serveLedger(options, terminal);
  const { passphraseFile } = options;
  requireWalletDirectory(options.walletDb);
  const read = () => readPassphrases(storeLocationOf(options), passphraseFile, terminal, WITHOUT_WALLET);
  let passphrases = await read();
  let { standby } = options;
  while ((await serve({ ...options, standby }, passphrases, terminal)) === "leaseLost") {
    standby = true;
    // The passphrase may have been changed since the service started.
    if (passphraseFile !== undefined) passphrases = await read();
  }
}

/** Runs a service without a wallet until it is interrupted. */
async function serveLedger(options: WalletServiceOptions, terminal: Terminal): Promise<void> {
  const settings = await readSettings(options);
  await runServer({
    ...SERVER,
    id: ledgerDirectoryOf(options),
    options,
    async start(parts) {
      const { network, ...served } = await openSources(options, settings, parts);
      if ("openAccount" in network)
        throw new UserError("--ledger-only requires --ledger-db", { exitCode: 2 });
      const service = parts.keep(await startLedgerService({ ...served, network }));
      printAddresses(terminal, `${settings.network?.name ?? "offline use"} (ledger only)`, service);
      return undefined;
    },
  });
}

/** Runs the wallet service until it is interrupted or loses the lease on its database. */
async function serve(
  options: WalletServiceOptions,
  passphrases: Passphrases,
  terminal: Terminal,
): Promise<"stopped" | "leaseLost"> {
  const { walletDb, walletDatabaseUrl, depositsWebhookUrl, deviceEmulator } = options;
  const t3ApiKey = normalizeApiKey(options.t3ApiKey, "--t3-api-key");
  const settings = await readSettings(options);
  const leaseLost = new AbortController();
  const changed = changedPassphrase(options.passphraseFile);
  // Also try the new passphrase, because an earlier run with the same environment may already have changed it.
  const candidates: Passphrases = changed === undefined ? passphrases : [...passphrases, changed];
  const { noApiKey } = options;
  // `startWalletService` checks this too, but only after the ledger has been created or converted.
  await tryPassphrases(candidates, (passphrase) =>
    new StoreCheck({ passphrase, apiKey: settings.apiKey, noApiKey }).requireApiKey(
      storeLocationOf(options),
      options.standby,
    ),
  );
  await runServer({
    ...SERVER,
    id: walletDb,
    options,
    ended: leaseLost.signal,
    async start(parts) {
      const { keep, stop, logger } = parts;
      using migrationSource =
        options.takeOver === undefined ? undefined : await readWalletToMigrate(options.takeOver, options);
      if (options.standby)
        printLine(terminal, `Standby: waiting until no other service is using ${storeNameOf(options)}`);
      const served = await openSources(options, settings, parts);
      const onLeaseLost = (error: unknown): void => {
        if (stop.aborted) return;
        logger.error({ err: error }, "lost the lease on the wallet database; continuing as a standby");
        leaseLost.abort();
      };
      const start = (passphrase: string) =>
        startWalletService({
          ...served,
          folder: walletDb,
          passphrase,
          noApiKey,
          invoiceMoves: chooseInvoiceMoves(options),
          ...(walletDatabaseUrl && {
            database: { url: walletDatabaseUrl, leaseMs: options.leaseSeconds * 1_000, signal: stop },
          }),
          ...(options.standby && { standby: { signal: stop } }),
          ...(migrationSource && { takesOver: migrationSource }),
          ...(deviceEmulator && { connectLedgerDevice: () => connectEmulator(deviceEmulator) }),
          ...(options.merge && { merging: options.merge }),
          ...(options.outputPool && { pool: options.outputPool }),
          ...(depositsWebhookUrl && { depositsWebhookUrl }),
          ...(options.checkoutPort !== undefined && {
            checkout: {
              host: options.checkoutHost,
              port: options.checkoutPort,
              publicUrl: options.checkoutUrl,
              shopName: options.checkoutName,
              walletUrl: options.checkoutWalletUrl,
            },
          }),
        });
      const { service, passphrase } = await tryPassphrases(candidates, async (passphrase) => ({
        service: keep(await start(passphrase)),
        passphrase,
      })).catch((error: unknown) => {
        // This stops the server, which then ignores the error.
        if (error instanceof WalletServiceError && error.code === "LeaseLost") onLeaseLost(error);
        throw error;
      });
      service.leaseLost.addEventListener("abort", () => onLeaseLost(service.leaseLost.reason));
      if (changed !== undefined && changed !== passphrase) {
        await service.engine.changePassphrase(passphrase, changed);
        logger.info("the passphrase was changed to the value of MC_CHANGED_PASSWORD");
      }
      if (options.t3Uri !== undefined && t3ApiKey !== undefined) {
        const reports = startT3Reports({
          engine: service.engine,
          uri: options.t3Uri,
          apiKey: t3ApiKey,
          logger,
        });
        keep({ close: async () => reports[Symbol.asyncDispose]() });
      }
      printAddresses(terminal, settings.network?.name ?? "offline use", service);
      if (service.checkoutUrl !== undefined)
        printLine(terminal, `Checkout pages at ${service.checkoutUrl}/INVOICE_ID`);
      return undefined;
    },
  });
  return leaseLost.signal.aborted ? "leaseLost" : "stopped";
}

/** Returns the settings for moving invoice funds, or undefined to leave the choice to the service. */
function chooseInvoiceMoves(options: WalletServiceOptions): EngineOptions["invoiceMoves"] {
  const { moveInvoiceFunds: dailyFees, moveInvoiceFundsAfter: seconds } = options;
  if (options.noMoveInvoiceFunds || options.offline) return false;
  if (dailyFees === undefined && seconds === undefined) return undefined;
  return { dailyFees, delayMs: seconds && seconds * 1_000 };
}

async function readSettings(options: WalletServiceOptions): Promise<Settings> {
  const apiKey = normalizeApiKey(process.env.MC_API_KEY, "MC_API_KEY");
  const network =
    options.offline || options.network === undefined
      ? undefined
      : await serviceNetwork(options.network, options);
  return { network, chainId: network?.chainId ?? (await offlineChainId(options)), apiKey };
}

/** Opens the source of blocks and the watcher. Returns the options that a service takes with or without a wallet. */
async function openSources(
  options: WalletServiceOptions,
  { network, chainId, apiKey }: Settings,
  { keep, stop, logger, metrics }: Parameters<ServerRun["start"]>[0],
) {
  const { listenHost: host, listenPort: port, offline = false } = options;
  const ledgerDb = ledgerDirectoryOf(options);
  if (options.ledgerDbBootstrap !== undefined) {
    await copyOriginLedger(ledgerDb, options.ledgerDbBootstrap, { signal: stop });
  }
  const sourceOptions = { ...options, recordsTimes: !options.watcherDb };
  const source = network && keep(openNetworkSource(network, sourceOptions, logger, metrics));
  const access = source?.access ?? keep(new OfflineLedger(ledgerDb, { create: true }));
  if (access instanceof OfflineLedger) warnIfSyncUnfinished(access.store, logger);
  if (access instanceof OfflineLedger && access.store.blockCount() === 0n) {
    const effect = options.ledgerOnly
      ? "there are no blocks to serve"
      : "accounts and addresses can be created, but balances are unknown";
    logger.warn(`the ledger in ${ledgerDb} is empty: ${effect}`);
  }
  const watching =
    options.watcherDb &&
    keep(
      watchArchives(
        options.watcherDb,
        { ...options, txSourceUrl: source?.archives ?? [] },
        { log: logger, metrics, ledger: source?.ledger },
      ),
    );
  return {
    network: access,
    logger,
    metrics,
    host,
    port,
    allowedHosts: options.allowedHost,
    allowedOrigins: options.allowedOrigin,
    facts: { offline, chainId, peers: network?.consensus ?? [], txSources: source?.archives ?? [] },
    signal: stop,
    blockTimes: source?.times,
    syncStall: source?.syncStall,
    downloadProgress: source?.downloadProgress,
    ...(watching && { watcher: watching.db }),
    ...(apiKey && { apiKey }),
    ...(options.mobilecoind && {
      mobilecoind: options.mobilecoindListenUri,
      mobilecoindJson: { host, port: options.mobilecoindJsonPort },
      optionalApis: options.optionalApis,
    }),
  };
}

/** Prints the address of each API that runs. */
function printAddresses(
  terminal: Terminal,
  name: string,
  {
    url,
    mobilecoindUri,
    mobilecoindJsonUrl,
  }: Pick<WalletService, "url" | "mobilecoindUri" | "mobilecoindJsonUrl">,
): void {
  printLine(terminal, `Wallet service for ${name} at ${url}/wallet/v2 (Ctrl-C to stop)`);
  if (mobilecoindUri !== undefined) printLine(terminal, `mobilecoind's gRPC API: ${mobilecoindUri.href}`);
  if (mobilecoindJsonUrl !== undefined) printLine(terminal, `mobilecoind's JSON API: ${mobilecoindJsonUrl}`);
}

/** Returns a description of the conflict if the options cannot be used together. Otherwise, returns undefined. */
export function conflictOf(options: WalletServiceOptions): string | undefined {
  const { offline, peer, txSourceUrl, quorumSet, watcherDb, t3Uri, t3ApiKey } = options;
  if (options.validator !== undefined) {
    return "--validator (MC_VALIDATOR) is not supported: sync the ledger with 'mobilecoin ledger-sync', and pass --ledger-db and --peer";
  }
  const withLedger = Object.entries({
    "--offline (MC_OFFLINE)": offline,
    "--sync-ledger (MC_SYNC_LEDGER)": options.syncLedger,
    "--ledger-db (MC_LEDGER_DB)": options.ledgerDb,
    "--ledger-db-bootstrap (MC_LEDGER_DB_BOOTSTRAP)": options.ledgerDbBootstrap,
    "--watcher-db (MC_WATCHER_DB)": watcherDb,
  }).find(([, value]) => value);
  if (options.verifyBlocks && withLedger !== undefined)
    return `--verify-blocks (MC_VERIFY_BLOCKS) stores no ledger, so it cannot be used with ${withLedger[0]}`;
  if (options.noVerifyBlocks) {
    const [other] = withLedger ?? [];
    const verifying = options.verifyBlocks
      ? "--verify-blocks (MC_VERIFY_BLOCKS)"
      : txSourceUrl[0] && "--tx-source-url (MC_TX_SOURCE_URL)";
    if (other ?? verifying)
      return `--no-verify-blocks (MC_NO_VERIFY_BLOCKS) finds payments through Fog, so it cannot be used with ${other ?? verifying}`;
    if (options.moveInvoiceFundsAfter !== undefined && options.moveInvoiceFunds === undefined)
      return "with --no-verify-blocks, --move-invoice-funds-after requires --move-invoice-funds";
  }
  const online = Object.entries({
    "--peer (MC_PEER)": peer[0],
    "--tx-source-url (MC_TX_SOURCE_URL)": txSourceUrl[0],
    "--sync-ledger (MC_SYNC_LEDGER)": options.syncLedger || undefined,
    "--quorum-set (MC_QUORUM_SET)": quorumSet,
    "--watcher-db (MC_WATCHER_DB)": watcherDb,
    "--t3-uri (T3_URI)": t3Uri,
    "--deposits-webhook-url (MC_DEPOSITS_WEBHOOK_URL)": options.depositsWebhookUrl || undefined,
    "--merge": options.merge,
    "--output-pool": options.outputPool,
    "--move-invoice-funds (MC_MOVE_INVOICE_FUNDS)": options.moveInvoiceFunds,
    "--move-invoice-funds-after (MC_MOVE_INVOICE_FUNDS_AFTER)": options.moveInvoiceFundsAfter,
  }).find(([, value]) => value !== undefined);
  if (offline && online !== undefined) return `--offline (MC_OFFLINE) cannot be used with ${online[0]}`;
  if (watcherDb !== undefined && txSourceUrl.length === 0 && !options.syncLedger)
    return "--watcher-db (MC_WATCHER_DB) requires --tx-source-url or --sync-ledger";
  if ((t3Uri === undefined) !== (t3ApiKey === undefined))
    return "--t3-uri and --t3-api-key must be used together";
  return undefined;
}

/**
 * Warns that the settings in a `.env` file are ignored. full-service loads that file from its working directory, so an
 * operator who migrates could otherwise start the service without those settings and not notice.
 */
export function warnAboutEnvFile({ err }: Terminal): void {
  if (statSync(".env", { throwIfNoEntry: false })?.isFile() !== true) return;
  const ignored = Object.keys(parseEnv(readTextFile(".env"))).filter(
    (name) => /^(MC|T3)_/.test(name) && process.env[name] === undefined,
  );
  if (ignored.length > 0)
    err.write(`warning: .env is not loaded; export ${ignored.join(", ")} before you start the service\n`);
}

function requireWalletDirectory(path: string): void {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return;
  throw new UserError(`--wallet-db must be a directory, but ${path} is a file`, {
    advice: `to migrate a full-service database, pass --take-over ${path} and a new directory as --wallet-db`,
    exitCode: 2,
  });
}
