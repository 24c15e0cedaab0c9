import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import { AccountError, AccountKey } from "@mobilecoin-ts/account";
import type { FogConnection } from "@mobilecoin-ts/devnet/access";
import { balancesOf, FogAccount, type FogSnapshot } from "@mobilecoin-ts/fog/client";
import { WireError } from "@mobilecoin-ts/wire";
import { RemoteWalletApi } from "@mobilecoin-ts/wire/gen/remote_wallet_pb";

/**
 * A function that connects to the Fog service at a `fog://` or `insecure-fog://` URI. The chain id may be empty. It
 * throws WireError if the URI is invalid.
 */
export type OpenFog = (fogUri: string, chainId: string) => FogConnection;

interface RemoteClient {
  readonly account: FogAccount;
  readonly fog: FogConnection;
}

/**
 * Implements `remote_wallet.RemoteWalletApi`, through which an external test opens Fog wallets and queries their
 * balances.
 */
export class RemoteWalletService {
  readonly #open: OpenFog;
  /** The clients, indexed by id. Stopped clients are undefined. */
  #clients: (RemoteClient | undefined)[] = [];

  constructor(open: OpenFog) {
    this.#open = open;
  }

  readonly routes = (router: ConnectRouter): void => {
    router.service(RemoteWalletApi, {
      freshBalanceCheck: async ({ mnemonic, accountIndex, fogUri, chainId }, { signal }) => {
        const client = this.#connect(
          parseRequest(() => AccountKey.fromMnemonic(mnemonic, accountIndex)),
          fogUri,
          chainId,
        );
        try {
          const balance = await checkBalance(client, signal);
          return { clientId: this.#clients.push(client) - 1, ...balance };
        } catch (error) {
          await client.fog[Symbol.asyncDispose]();
          throw error;
        }
      },
      followupBalanceCheck: async ({ clientId }, { signal }) => ({
        clientId,
        ...(await checkBalance(this.#clientOf(clientId), signal)),
      }),
      stop: async ({ clientId }) => {
        const client = this.#clientOf(clientId);
        this.#clients[clientId] = undefined;
        await client.fog[Symbol.asyncDispose]();
        return {};
      },
      debug: ({ clientId }) => ({ debugInfo: describe(this.#clientOf(clientId).account.snapshot) }),
      reset: async () => {
        await this.close();
        return {};
      },
    });
  };

  #connect(account: AccountKey, fogUri: string, chainId: string): RemoteClient {
    const fog = parseRequest(() => this.#open(fogUri, chainId));
    const { queryView, fogLedger: ledger } = fog;
    return { fog, account: new FogAccount({ account, queryView, ledger }) };
  }

  #clientOf(id: number): RemoteClient {
    const client = this.#clients[id];
    if (client !== undefined) return client;
    throw new ConnectError(`unknown client ${id}`, Code.InvalidArgument);
  }

  /** Closes the connections of all wallets. */
  async close(): Promise<void> {
    const clients = this.#clients;
    this.#clients = [];
    await Promise.all(clients.map((client) => client?.fog[Symbol.asyncDispose]()));
  }
}

/** Parses part of a request, and converts parse errors to `InvalidArgument`. */
function parseRequest<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof AccountError || error instanceof WireError)) throw error;
    throw new ConnectError(error.message, Code.InvalidArgument);
  }
}

/** Syncs a wallet and returns its MOB balance and block count. */
async function checkBalance({ account }: RemoteClient, signal: AbortSignal) {
  const snapshot = await account.sync({ signal });
  return { balance: balancesOf(snapshot).get(0n) ?? 0n, blockCount: snapshot.blockCount };
}

/** Lists the outputs that make up a balance. */
function describe({ blockCount, knownBlockCount, txOuts }: FogSnapshot): string {
  return [
    `${blockCount} blocks of ${knownBlockCount}`,
    ...txOuts.map(({ globalIndex, blockIndex, amount, spent }) => {
      const end = spent === undefined ? "unspent" : `spent in block ${spent.blockIndex}`;
      return `output ${globalIndex} in block ${blockIndex}: ${amount.value} of token ${amount.tokenId}, ${end}`;
    }),
  ].join("\n");
}
