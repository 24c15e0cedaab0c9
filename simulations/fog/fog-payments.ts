import { AccountKey } from "@mobilecoin-ts/account";
import { Devnet, type DevnetOptions, devnetAccount, type FogFault } from "@mobilecoin-ts/devnet";
import { Wallet } from "@mobilecoin-ts/sdk";
import { SeededRandom } from "../../packages/protocol/scp/src/simulator/random.ts";

export interface FogPaymentsOptions extends Pick<DevnetOptions, "databaseUrl"> {
  readonly dataDir: string;
  readonly payments: number;
  readonly accounts: number;
  readonly seed: number;
  /** Breaks the connections of Fog's database, where that is on a server. */
  readonly dropDatabase?: () => Promise<void>;
  readonly onProgress?: (done: number) => void;
  readonly signal?: AbortSignal;
}

export interface FogPaymentsReport {
  readonly payments: number;
  readonly blocks: number;
  readonly checks: number;
  readonly events: Readonly<Record<string, number>>;
  /** What was not as it must be. */
  readonly wrong: readonly string[];
}

/** What a wallet said, judged when all payments are known. */
interface Claim {
  readonly account: number;
  readonly blockCount: bigint;
  readonly balance: bigint;
}

const FAULTS: readonly FogFault[] = ["ingest-outage", "view-behind", "ledger-behind"];

/** Payments after which something happens, and payments until it is mended, on average. */
const BETWEEN_EVENTS = 8;
const BETWEEN_CHECKS = 3;

/** How long servers may take to be level at the end. */
const PATIENCE_MS = 60_000;

/**
 * Pays accounts with Fog while its servers stop, lag behind each other, change keys, restart with the whole network and lose
 * their database. Every balance that any wallet tells has to be right for the block it names, and in the end all is found.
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
      ...(options.databaseUrl === undefined ? {} : { databaseUrl: options.databaseUrl }),
      onNodeFailure: (name, error) => wrong.push(`${name} ended: ${error}`),
    });

  let devnet = await start();
  const { info } = devnet.fog!;
  const keys = Array.from({ length: accounts }, () => AccountKey.random().withFog(info));
  const received: { readonly account: number; readonly block: bigint; readonly amount: bigint }[] = [];
  const claims: Claim[] = [];
  let phones = await phonesOf(devnet, keys);
  let payer = new Wallet({ account: devnetAccount(0), ledger: devnet.ledger });

  async function happen(): Promise<void> {
    const event = random.pick([
      ...FAULTS,
      "rotate-keys",
      "restart",
      ...(dropDatabase === undefined ? [] : ["drop-database"]),
    ]);
    events[event] = (events[event] ?? 0) + 1;
    const fault = FAULTS.find((name) => name === event);
    if (fault !== undefined) return devnet.fog!.fail(fault);
    if (event === "rotate-keys") {
      // Keys are changed by servers that run.
      await devnet.heal();
      return devnet.fog!.rotateKey();
    }
    if (event === "drop-database") return dropDatabase?.();
    await phones[Symbol.asyncDispose]();
    await devnet.close();
    devnet = await start();
    phones = await phonesOf(devnet, keys, phones);
    payer = new Wallet({ account: devnetAccount(0), ledger: devnet.ledger });
  }

  async function check(account: number): Promise<bigint> {
    const wallet = phones.wallets[account]!;
    // Servers that are down are no reason to say anything wrong.
    await wallet.sync().catch(() => undefined);
    claims.push({ account, blockCount: wallet.blockCount, balance: wallet.balances().get(0n) ?? 0n });
    return wallet.blockCount;
  }

  try {
    let done = 0;
    for (; done < payments && signal?.aborted !== true; done++) {
      if (random.chance(1 / BETWEEN_EVENTS)) await happen();
      if (random.chance(1 / BETWEEN_EVENTS)) await devnet.heal();
      const account = random.integer(0, accounts - 1);
      const amount = BigInt(random.integer(1, 1_000_000));
      const payment = await payer.send({ to: keys[account]!.defaultSubaddress, amount });
      received.push({ account, amount, block: await payment.confirmed({ pollInterval: 10 }) });
      if (random.chance(1 / BETWEEN_CHECKS)) await check(random.integer(0, accounts - 1));
      onProgress(done + 1);
    }
    await devnet.heal();
    const blockCount = devnet.store.blockCount();
    const end = performance.now() + PATIENCE_MS;
    for (let account = 0; account < accounts; account++) {
      while ((await check(account)) < blockCount) {
        if (performance.now() > end) {
          wrong.push(`account ${account} is not told of all ${blockCount} blocks`);
          break;
        }
      }
    }
    for (const { account, blockCount: count, balance } of claims) {
      const right = received
        .filter((payment) => payment.account === account && payment.block < count)
        .reduce((sum, { amount }) => sum + amount, 0n);
      if (right !== balance)
        wrong.push(`account ${account} at ${count} blocks: ${balance} in place of ${right}`);
    }
    return { payments: done, blocks: Number(blockCount), checks: claims.length, events, wrong };
  } finally {
    await phones[Symbol.asyncDispose]();
    await devnet.close();
  }
}

interface Phones extends AsyncDisposable {
  readonly wallets: readonly Wallet[];
}

/** A wallet over Fog for each account; those that were there before go on from what they had stored. */
async function phonesOf(devnet: Devnet, keys: readonly AccountKey[], before?: Phones): Promise<Phones> {
  const ledger = await devnet.connectFog();
  return {
    wallets: keys.map((account, i) => new Wallet({ account, ledger, stored: before?.wallets[i]?.store() })),
    [Symbol.asyncDispose]: () => ledger[Symbol.asyncDispose](),
  };
}
