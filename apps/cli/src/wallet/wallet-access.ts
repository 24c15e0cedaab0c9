import { AccountKey } from "@mobilecoin-ts/account";
import {
  connectDevnet,
  DEVNET_CHAIN_ID,
  fogAccessOf,
  hasNetworkPlan,
  openFog,
  readFogTrust,
  readNetworkPlan,
} from "@mobilecoin-ts/devnet/access";
import { UserError } from "@mobilecoin-ts/operations";
import {
  connectNetwork,
  type FogAccess,
  type LedgerAccess,
  type Network,
  type OpenWalletOptions,
  type TransactionSigner,
} from "@mobilecoin-ts/sdk";
import { connectLedger, threadSigner } from "@mobilecoin-ts/sdk/files";
import { formatFog, isSameFogService } from "@mobilecoin-ts/sdk/internal";
import {
  createDevnetCredentials,
  fetchDevnetCredentials,
  LOCAL_NETWORK,
} from "@mobilecoin-ts/sdk/internal/values";
import { type ClientCredentials, grpcTransport } from "@mobilecoin-ts/service/client";
import { deviceMemoMac, signerAccountId, syncTxos } from "@mobilecoin-ts/transaction/offline";
import { basicAuthorization } from "@mobilecoin-ts/wire";
import { fogUrisOf, withFogUris } from "../network/fog-uris.ts";
import { isDownloaded } from "../network/named-network.ts";
import type { WalletOptions } from "../options/wallet-options.ts";
import { warnIfSyncUnfinished } from "../terminal/kept-blocks.ts";
import type { NamedAccount } from "./account-store.ts";
import { type CommandPermissions, rejectSubmission, sessionLedger } from "./session-ledger.ts";
import type { WalletScope } from "./wallet-scope.ts";
import { devnetStoreDirectory, networkStoreDirectory } from "./wallet-stores.ts";

/** The connection through which a wallet syncs and pays during one command. */
interface WalletAccess {
  readonly access: LedgerAccess | FogAccess;
  /** The keys to open the wallet with, if they differ from the account's. */
  readonly keys?: Pick<OpenWalletOptions, "account" | "signer"> | undefined;
  /** Whether the wallet finds its payments by downloading blocks. */
  readonly downloadsBlocks?: boolean;
  /** The ledger to scan if the devnet's Fog is not running. */
  readonly fallback?: LedgerAccess | undefined;
  /** Returns the directory of the wallet's store, or undefined if the ledger is empty. On a devnet, it reads the ledger. */
  readonly findStore: () => Promise<string | undefined>;
}

interface AccessRequest extends CommandPermissions {
  readonly scope: WalletScope;
  readonly account: NamedAccount;
  readonly options: WalletOptions;
  /** The stack that closes the connections. */
  readonly cleanup: AsyncDisposableStack;
  readonly signal: AbortSignal;
}

/** Connects an account to the command's network. @throws UserError if the network cannot find the account's payments. */
export async function openAccess(request: AccessRequest): Promise<WalletAccess> {
  const { scope, account, options, cleanup, signal } = request;
  if (scope.network === undefined) return openDevnetFiles(request);
  const network = withFogUris(scope.network, options);
  const local =
    options.ledgerDb === undefined ? undefined : cleanup.use(connectLedger(options.ledgerDb, network));
  if (local !== undefined) warnIfSyncUnfinished(local.store, scope.terminal);
  const access =
    local === undefined ? connectFog(network, request) : cleanup.use(sessionLedger(local, request));
  const { key } = account;
  const downloadsBlocks = options.ledgerDb === undefined && findFog(request) === undefined;
  // Only a view-only wallet scans the blocks from Fog ledger, so the spend key acts as its signer.
  const keys =
    downloadsBlocks && key instanceof AccountKey
      ? { account: key.viewAccountKey(), signer: createSigner(key) }
      : undefined;
  const findStore = async () => {
    const [first] = scope.isDevnet ? await access.provenTxOuts([0n], { signal }) : [];
    return first === undefined
      ? networkStoreDirectory(scope.dataDir, scope.chainId, key)
      : devnetStoreDirectory(scope.dataDir, first.txOut, key);
  };
  return { access, keys, downloadsBlocks, findStore };
}

function createSigner(key: AccountKey): TransactionSigner {
  const signer = threadSigner(key);
  signer.keyImages = async (txos) =>
    syncTxos(key, { accountId: signerAccountId(key.defaultSubaddress), txos }).txos.map(
      ({ keyImage }) => keyImage,
    );
  signer.memoMac = async (memo) => deviceMemoMac(key, memo);
  return signer;
}

/** Returns the Fog details of an account that syncs through Fog, or undefined if it scans blocks. */
function findFog({ account: { key }, options }: AccessRequest) {
  return options.fog !== false && key instanceof AccountKey && key.fog?.reportUrl ? key.fog : undefined;
}

function reportFogProblem({ terminal }: WalletScope) {
  return ({ message }: Error) => terminal.err.write(`Fog: ${message}\n`);
}

async function openDevnetFiles(request: AccessRequest): Promise<WalletAccess> {
  const { scope, account, options, cleanup } = request;
  if (options.proxy !== undefined) {
    throw new UserError("a proxy needs a network to connect to", {
      advice: "add --network, or remove --proxy and MC_PROXY to use the data directory's devnet",
      exitCode: 2,
    });
  }
  const { running, dataDir } = scope;
  const devnet = running?.dataDir === dataDir ? running : cleanup.use(await connectDevnet(dataDir));
  const ledger = cleanup.use(sessionLedger(devnet.ledger, request));
  const findStore = async () => {
    const first = (await Array.fromAsync(ledger.blocks(0n, 1n)))[0]?.outputs[0];
    return first && devnetStoreDirectory(dataDir, first, account.key);
  };
  const uris =
    findFog(request) && hasNetworkPlan(dataDir)
      ? fogUrisOf(options, readNetworkPlan(dataDir).services)
      : undefined;
  if (uris === undefined) return { access: ledger, findStore };
  const credentials = await fetchFogCredentials(request);
  const fog = cleanup.use(openFog(uris, await readFogTrust(dataDir), DEVNET_CHAIN_ID, credentials));
  return {
    access: fogAccessOf(fog, ledger, reportFogProblem(scope)),
    fallback: options.fogView === undefined ? ledger : undefined,
    findStore,
  };
}

/** Returns the URL of the devnet that can issue Fog credentials, unless the command uses other Fog servers. */
function findCredentialIssuer({ scope, options }: AccessRequest): string | undefined {
  const { network = "local", fogView, fogLedger } = options;
  if (!scope.isDevnet || fogView !== undefined || fogLedger !== undefined) return undefined;
  if (network !== "local") return isDownloaded(network) ? network : undefined;
  return hasNetworkPlan(scope.dataDir) ? readNetworkPlan(scope.dataDir).services?.app : LOCAL_NETWORK;
}

async function fetchFogCredentials(request: AccessRequest): Promise<ClientCredentials | undefined> {
  const issuer = findCredentialIssuer(request);
  if (issuer === undefined) return undefined;
  const { username, password } = await fetchDevnetCredentials(issuer);
  if (password === "") return undefined;
  return { authorization: () => basicAuthorization(username, password), clear() {} };
}

function connectFog(network: Network, request: AccessRequest): FogAccess {
  const { scope, account, options, canSubmit, cleanup } = request;
  if (network.fogLedger.length === 0) {
    throw new UserError(`the network ${network.name} has no Fog ledger server to read from`, {
      advice: "sync a ledger with mobilecoin ledger-sync, and pass it with --ledger-db",
    });
  }
  const fog = findFog(request);
  // A view-only wallet would send the change to an address without Fog, where a later sync through Fog would miss it.
  if (canSubmit && fog === undefined && account.key instanceof AccountKey && account.key.fog?.reportUrl) {
    throw new UserError("a Fog account needs a local ledger to send with --no-fog", {
      advice: "omit --no-fog, or add --ledger-db; this command sent nothing",
    });
  }
  // Another operator's view server has no records for the account, so it would report an empty balance.
  if (fog && network.fog && options.fogView === undefined && !isSameFogService(fog, network.fog)) {
    throw new UserError(
      `the account "${account.name}" uses the Fog operator at ${formatFog(fog)}, but the network ${network.name} lists another one, at ${formatFog(network.fog)}`,
      {
        advice:
          "select the account's own network description with --network, pass its operator's view server with --fog-view, or scan the ledger with --no-fog",
      },
    );
  }
  const issuer = findCredentialIssuer(request);
  const connection = cleanup.use(
    connectNetwork(network, {
      fallbackTransport: grpcTransport,
      onProblem: reportFogProblem(scope),
      ...(issuer !== undefined && { credentials: createDevnetCredentials(issuer) }),
    }),
  );
  const propose = connection.propose.bind(connection);
  connection.propose = (tx, call) => (request.isApproved() ? propose(tx, call) : rejectSubmission());
  return connection;
}
