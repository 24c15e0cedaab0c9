import { AccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import {
  connectDevnet,
  DEVNET_CHAIN_ID,
  fogAccessOf,
  hasNetworkPlan,
  openFog,
  readFogTrust,
  readNetworkPlan,
} from "@mobilecoin-ts/devnet/access";
import {
  connectNetwork,
  type FogAccess,
  type LedgerAccess,
  type Network,
  WalletState,
} from "@mobilecoin-ts/sdk";
import { connectLedger } from "@mobilecoin-ts/sdk/files";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { CliError } from "../core/cli-error.ts";
import { fogUrisOf, withFogUris } from "../network/fog-uris.ts";
import type { WalletOptions } from "../options/wallet-options.ts";
import type { NamedAccount } from "./account-store.ts";
import { rejectSubmission, sessionLedger } from "./session-ledger.ts";
import type { WalletScope } from "./wallet-scope.ts";
import { devnetStoreDirectory, networkStoreDirectory } from "./wallet-stores.ts";

/** The connection through which a wallet syncs and pays during one command. */
interface WalletAccess {
  readonly access: LedgerAccess | FogAccess;
  /** The ledger to scan if the devnet's Fog is not running. */
  readonly fallback?: LedgerAccess | undefined;
  /** The directory of the wallet's store, or undefined if the ledger is empty. */
  readonly storeDirectory: string | undefined;
}

interface AccessRequest {
  readonly scope: WalletScope;
  readonly account: NamedAccount;
  readonly options: WalletOptions;
  readonly canSubmit: boolean;
  /** The stack that closes the connections. */
  readonly cleanup: AsyncDisposableStack;
  readonly signal: AbortSignal;
}

/** Connects an account to the command's network. @throws CliError if the network cannot find the account's payments. */
export async function openAccess(request: AccessRequest): Promise<WalletAccess> {
  const { scope, account, options, canSubmit, cleanup, signal } = request;
  if (scope.network === undefined) return openDevnetFiles(request);
  const network = withFogUris(scope.network, options);
  const access =
    options.ledgerDb === undefined
      ? connectFog(network, request)
      : cleanup.use(sessionLedger(cleanup.use(connectLedger(options.ledgerDb, network)), canSubmit));
  if (!scope.isDevnet)
    return { access, storeDirectory: networkStoreDirectory(scope.dataDir, scope.chainId, account.key) };
  const [first] = await access.provenTxOuts([0n], { signal });
  return { access, storeDirectory: first && devnetStoreDirectory(scope.dataDir, first.txOut, account.key) };
}

/** Returns the Fog details of an account that syncs through Fog, or undefined if it scans blocks. */
function findFog({ account: { key }, options }: AccessRequest) {
  return options.fog !== false && key instanceof AccountKey && key.fog?.reportUrl ? key.fog : undefined;
}

function reportFogProblem({ terminal }: WalletScope) {
  return ({ message }: Error) => terminal.err.write(`Fog: ${message}\n`);
}

async function openDevnetFiles(request: AccessRequest): Promise<WalletAccess> {
  const { scope, account, options, canSubmit, cleanup } = request;
  const { running, dataDir } = scope;
  const devnet = running?.dataDir === dataDir ? running : cleanup.use(await connectDevnet(dataDir));
  const ledger = cleanup.use(sessionLedger(devnet.ledger, canSubmit));
  const first = (await Array.fromAsync(ledger.blocks(0n, 1n)))[0]?.outputs[0];
  const storeDirectory = first && devnetStoreDirectory(dataDir, first, account.key);
  const uris =
    findFog(request) && hasNetworkPlan(dataDir)
      ? fogUrisOf(options, readNetworkPlan(dataDir).services)
      : undefined;
  if (uris === undefined) return { access: ledger, storeDirectory };
  const fog = cleanup.use(openFog(uris, await readFogTrust(dataDir), DEVNET_CHAIN_ID));
  return {
    access: fogAccessOf(fog, ledger, reportFogProblem(scope)),
    fallback: options.fogView === undefined ? ledger : undefined,
    storeDirectory,
  };
}

function connectFog(network: Network, request: AccessRequest): FogAccess {
  const { scope, account, options, canSubmit, cleanup } = request;
  if (network.fogLedger.length === 0) {
    throw new CliError(`the network ${network.name} has no Fog ledger server to read from`, {
      advice: "sync a ledger with mobilecoin ledger-sync, and pass it with --ledger-db",
    });
  }
  const fog = findFog(request);
  // Another operator's view server has no records for the account, so it would report an empty balance.
  if (
    fog &&
    network.fog &&
    options.fogView === undefined &&
    !equalBytes(fog.authoritySpki, network.fog.authoritySpki)
  ) {
    throw new CliError(
      `the account "${account.name}" uses the Fog operator at ${fog.reportUrl}, but the network ${network.name} lists another one`,
      {
        advice: "pass that operator's view server with --fog-view, or scan the ledger with --no-fog",
      },
    );
  }
  const connection = cleanup.use(
    connectNetwork(network, { fallbackTransport: grpcTransport, onProblem: reportFogProblem(scope) }),
  );
  if (!canSubmit) connection.propose = rejectSubmission;
  if (fog === undefined) {
    connection.openAccount = ({ account: key, subaddresses, gapLimit, stored, firstBlock }) =>
      connection.watchAccount(new WalletState(key, subaddresses, gapLimit, stored, firstBlock));
  }
  return connection;
}
