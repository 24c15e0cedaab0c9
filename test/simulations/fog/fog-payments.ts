import { AccountKey } from "@mobilecoin-ts/account";
import { Devnet, type DevnetOptions, devnetAccount, type FogFault } from "@mobilecoin-ts/devnet";
import { PHONE_SDKS, PhoneContractError, StrictPhone } from "@mobilecoin-ts/fog/testing";
import {
  createIdempotencyKey,
  memoryStore,
  type OpenWallet,
  openWallet,
  type Store,
} from "@mobilecoin-ts/sdk";
import {
  type FogConnection,
  fogAccessOf,
  fogUrisOf,
  openFog,
  readFogTrust,
} from "../../../packages/devnet/src/fog/fog-access.ts";
import { SeededRandom } from "../../../packages/protocol/scp/src/simulator/random.ts";
import { type ReplicatedFog, startReplicatedFog } from "./replicated-fog.ts";

export interface FogPaymentsOptions extends Pick<DevnetOptions, "databaseUrl"> {
  readonly dataDir: string;
  readonly payments: number;
  readonly accounts: number;
  readonly seed: number;
  /** Drops all connections to the Fog database. This applies only if the database runs on a server. */
  readonly dropDatabase?: () => Promise<void>;
  /** Whether every other account uses routers whose replicas stop and restart. None of their queries may fail. */
  readonly replicas?: boolean;
  readonly onProgress?: (done: number) => void;
  readonly signal?: AbortSignal;
}

export interface FogPaymentsReport {
  readonly payments: number;
  readonly blocks: number;
  readonly checks: number;
  readonly events: Readonly<Record<string, number>>;
  /** The failed checks. */
  readonly wrong: readonly string[];
}

/** A balance that a wallet reported. It is checked once all payments are known. */
interface Claim {
  readonly client: string;
  readonly account: number;
  readonly blockCount: bigint;
  readonly balance: bigint;
}

const FAULTS: readonly FogFault[] = ["ingest-outage", "view-behind", "ledger-behind"];

/** The average number of payments between consecutive faults. Recoveries occur at the same average interval. */
const BETWEEN_EVENTS = 8;
const BETWEEN_CHECKS = 3;

/** The time allowed for the servers to catch up at the end. */
const CATCH_UP_TIMEOUT_MS = 60_000;

/**
 * Pays Fog accounts while the Fog servers stop, lag, rotate keys, restart with the whole network and lose their
 * database connections. Checks that every reported balance is correct for its block count and that every payment is
 * eventually found, both by our wallet and by clients with the rules of the official phone SDKs.
 */
export async function fogPayments(options: FogPaymentsOptions): Promise<FogPaymentsReport> {
  const { payments, accounts, dataDir, dropDatabase, signal, onProgress = () => undefined } = options;
  const random = new SeededRandom(options.seed);
  const events: Record<string, number> = {};
  const wrong: string[] = [];
  const start = (): Promise<Devnet> =>
    Devnet.start(dataDir, {
      topology: "single",
      fog: true,
      // Another network could take the default ports during a restart.
      anyPorts: true,
      ...(options.databaseUrl === undefined ? {} : { databaseUrl: options.databaseUrl }),
      onNodeFailure: (name, error) => wrong.push(`${name} exited: ${error}`),
    });

  const startReplicas = async (): Promise<ReplicatedFog | undefined> =>
    options.replicas === true
      ? startReplicatedFog(devnet, dataDir, (error) => wrong.push(`a router or replica exited: ${error}`))
      : undefined;

  let devnet = await start();
  let replicated = await startReplicas();
  const { info } = devnet.fog!;
  const keys = Array.from({ length: accounts }, () => AccountKey.random().withFog(info));
  const received: { readonly account: number; readonly block: bigint; readonly amount: bigint }[] = [];
  const claims: Claim[] = [];
  const openPhones = (key: AccountKey) => PHONE_SDKS.map((sdk) => new StrictPhone(key, sdk));
  const phones = keys.map(openPhones);
  const stores = keys.map(() => memoryStore());
  const openPayer = () => openWallet({ account: devnetAccount(0), network: devnet.ledger });
  let fogWallets = await openFogWallets(devnet, replicated, keys, stores);
  let payer = await openPayer();

  async function injectFault(): Promise<void> {
    const event = random.pick([
      ...FAULTS,
      "rotate-keys",
      "restart",
      ...(dropDatabase === undefined ? [] : ["drop-database"]),
      ...(replicated === undefined ? [] : ["stop-replicas"]),
    ]);
    events[event] = (events[event] ?? 0) + 1;
    const fault = FAULTS.find((name) => name === event);
    if (fault !== undefined) return devnet.fog!.fail(fault);
    if (event === "rotate-keys") {
      // Key rotation requires running servers.
      await devnet.heal();
      return devnet.fog!.rotateKey();
    }
    if (event === "drop-database") return dropDatabase?.();
    if (event === "stop-replicas") return stopReplicas(replicated!);
    await close();
    devnet = await start();
    replicated = await startReplicas();
    fogWallets = await openFogWallets(devnet, replicated, keys, stores);
    payer = await openPayer();
  }

  /** Stops replicas while new wallets keep syncing from the start, which queries both routers. */
  async function stopReplicas(fog: ReplicatedFog): Promise<void> {
    const ledger = fogAccessOf(fog.connection, devnet.ledger);
    const index = received.at(-1)?.account ?? 0;
    const account = keys[index]!;
    const syncNewWallet = async () => {
      await using wallet = await openWallet({ account, network: ledger });
      await wallet.sync();
    };
    const sync = () =>
      Promise.all([
        syncNewWallet(),
        ...[...phones[index]!, ...openPhones(account)].map((phone) =>
          checkPhone(index, phone, fog.connection),
        ),
      ]).catch((error) => wrong.push(`a sync failed while replicas stopped: ${error}`));
    let isStopping = true;
    const syncing = (async () => {
      while (isStopping) await sync();
      await sync();
    })();
    try {
      await fog.stopReplicas();
    } finally {
      isStopping = false;
      await syncing;
    }
  }

  async function close(): Promise<void> {
    for (const counter of (await replicated?.failedCalls()) ?? [])
      wrong.push(`a router failed calls: ${counter}`);
    await payer.close();
    await fogWallets[Symbol.asyncDispose]();
    await replicated?.[Symbol.asyncDispose]();
    await devnet.close();
  }

  /** Syncs a phone and returns its block count, or 0 if the sync failed. */
  async function checkPhone(account: number, phone: StrictPhone, fog: FogConnection): Promise<bigint> {
    try {
      const synced = await phone.sync(fog);
      claims.push({ client: phone.sdk, account, ...synced });
      return synced.blockCount;
    } catch (error) {
      // Other errors are expected while servers are down or lag.
      const problem = `${phone.sdk} account ${account}: ${error}`;
      if (error instanceof PhoneContractError && !wrong.includes(problem)) wrong.push(problem);
      return 0n;
    }
  }

  /** Syncs an account's wallet and phones, and returns the lowest of their block counts. */
  async function check(account: number): Promise<bigint> {
    const wallet = fogWallets.wallets[account]!;
    // A sync may fail while servers are down, but the reported balance must still be correct.
    await wallet.sync().catch(() => undefined);
    claims.push({
      client: "wallet",
      account,
      blockCount: wallet.blockCount,
      balance: wallet.snapshot.balance().total,
    });
    const fog = (account % 2 === 0 ? replicated?.connection : undefined) ?? fogWallets.connection;
    const counts = await Promise.all(phones[account]!.map((phone) => checkPhone(account, phone, fog)));
    return BigInt(Math.min(...[wallet.blockCount, ...counts].map(Number)));
  }

  try {
    let done = 0;
    for (; done < payments && signal?.aborted !== true; done++) {
      if (random.chance(1 / BETWEEN_EVENTS)) await injectFault();
      if (random.chance(1 / BETWEEN_EVENTS)) await devnet.heal();
      const account = random.integer(0, accounts - 1);
      const amount = BigInt(random.integer(1, 1_000_000));
      const payment = await payer.pay(
        { to: keys[account]!.defaultSubaddress, amount },
        { idempotencyKey: createIdempotencyKey() },
      );
      received.push({ account, amount, block: await payment.confirmed({ pollInterval: 10 }) });
      if (random.chance(1 / BETWEEN_CHECKS)) await check(random.integer(0, accounts - 1));
      onProgress(done + 1);
    }
    await devnet.heal();
    const blockCount = devnet.store.blockCount();
    const end = performance.now() + CATCH_UP_TIMEOUT_MS;
    for (let account = 0; account < accounts; account++) {
      // Newly installed phones must find the whole history too.
      phones[account]!.push(...openPhones(keys[account]!));
      while ((await check(account)) < blockCount) {
        if (performance.now() > end) {
          wrong.push(`account ${account} did not sync all ${blockCount} blocks`);
          break;
        }
      }
    }
    for (const { client, account, blockCount: count, balance } of claims) {
      const right = received
        .filter((payment) => payment.account === account && payment.block < count)
        .reduce((sum, { amount }) => sum + amount, 0n);
      if (right !== balance)
        wrong.push(
          `${client} account ${account} at ${count} blocks: expected a balance of ${right}, got ${balance}`,
        );
    }
    return { payments: done, blocks: Number(blockCount), checks: claims.length, events, wrong };
  } finally {
    await close();
  }
}

interface FogWallets extends AsyncDisposable {
  readonly wallets: readonly OpenWallet[];
  /** The connection to the network's own Fog servers. */
  readonly connection: FogConnection;
}

/** Opens a Fog wallet for each account, which resumes from the account's store. */
async function openFogWallets(
  devnet: Devnet,
  replicated: ReplicatedFog | undefined,
  keys: readonly AccountKey[],
  stores: readonly Store[],
): Promise<FogWallets> {
  const connection = openFog(fogUrisOf(devnet.plan.services!), await readFogTrust(devnet.dataDir), "");
  const ledger = fogAccessOf(connection, devnet.ledger);
  const routed = replicated === undefined ? ledger : fogAccessOf(replicated.connection, devnet.ledger);
  const wallets = await Promise.all(
    keys.map((account, i) =>
      openWallet({ account, network: i % 2 === 0 ? routed : ledger, store: stores[i]! }),
    ),
  );
  return {
    wallets,
    connection,
    async [Symbol.asyncDispose]() {
      await Promise.all(wallets.map((wallet) => wallet.close()));
      await connection[Symbol.asyncDispose]();
    },
  };
}
