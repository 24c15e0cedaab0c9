import { AccountKey, type PublicAddress } from "@mobilecoin-ts/account";
import { SdkError } from "@mobilecoin-ts/sdk";
import { blockVersion, createTxOut, fakeFogHint, type TxOut } from "@mobilecoin-ts/transaction";
import { WalletState } from "../../packages/wallet/sdk/src/sync/wallet-state.ts";
import { MemoryLedger } from "../../packages/wallet/sdk/src/testing/memory-ledger.ts";
import type { OpenWallet } from "../../packages/wallet/sdk/src/wallet/opened-wallet.ts";
import { restoreWallet } from "../../packages/wallet/sdk/src/wallet/restore-wallet.ts";
import { EventHub } from "../../packages/wallet/sdk/src/wallet/wallet-events.ts";
import { FuzzRandom } from "../fuzz/random.ts";
import { VirtualClock } from "../payments/virtual-clock.ts";
import { bareSigner } from "./bare-signer.ts";
import { MortalProcess } from "./mortal-process.ts";
import { PlainRecords } from "./plain-records.ts";
import { UnreliableFog } from "./unreliable-fog.ts";
import { type Faults, UnreliableNetwork } from "./unreliable-network.ts";

const DEVICES = 2;
const INVOICES = 3;
const OUTPUTS = 4;
/** Enough to hide all of those among. */
const CROWD = 45;
const OUTPUT_VALUE = 1_000_000n;
/** A program dies once in so many steps, where it dies at all. */
const DEATH_ODDS = [0, 60, 25];
const MAX_TRIES = 200;
const PAUSE_MS = 400;

export interface WalletSimulation {
  readonly seed: number;
  /** What must not be; empty when all is well. */
  readonly wrong: readonly string[];
  readonly crashes: number;
  /** How often a payment was said to be void. */
  readonly voids: number;
  readonly faults: Faults;
}

/** What a device was told. */
interface Told {
  readonly balances: { readonly blockCount: bigint; readonly total: bigint }[];
  readonly paid: { readonly id: string; readonly blockIndex: bigint }[];
  /** Transactions of which it was said that they never can be made, by hash in hex. */
  readonly void: { readonly id: string; readonly txHash: string }[];
  /** What could not be paid in as many tries as ought to do. */
  readonly unpaid: string[];
  crashes: number;
}

const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(9)).defaultSubaddress;

/** Outputs to hide others among, the same in every run. */
let crowd: readonly TxOut[] | undefined;

function outputsTo(recipient: PublicAddress, value: bigint, count: number, fog?: UnreliableFog): TxOut[] {
  const amount = { value, tokenId: 0n };
  const make = () => {
    const eFogHint = fog?.hintFor(recipient) ?? fakeFogHint();
    return createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint }).txOut;
  };
  return Array.from({ length: count }, make);
}

/**
 * Two devices of one account pay the same invoices, each by its idempotency key, over a network that lags, restarts, loses calls and
 * lies, with Fog or without, while their programs die and start again. No invoice may be paid twice, no balance be wrong at its block, and what was said
 * to be void may never be made.
 */
export async function simulateWallet(seed: number): Promise<WalletSimulation> {
  const random = new FuzzRandom(seed, 0);
  const clock = new VirtualClock();
  const fog = seed % 2 === 0 ? new UnreliableFog() : undefined;
  const keys = AccountKey.fromRootEntropy(new FuzzRandom(seed, 1).bytes(32));
  const account = fog?.accountOf(keys) ?? keys;
  const ledger = new MemoryLedger();
  ledger.minimumFees = new Map([[0n, 100n]]);
  crowd ??= outputsTo(stranger, 1n, CROWD);
  for (const outputs of [crowd, outputsTo(account.defaultSubaddress, OUTPUT_VALUE, OUTPUTS, fog)]) {
    ledger.append(outputs);
    fog?.append(outputs);
  }
  const network = new UnreliableNetwork({ ledger, blockCount: 2n, fog, clock, random });
  const told: Told[] = [];

  const live = async (device: number): Promise<void> => {
    const own = new FuzzRandom(seed, 10 + device);
    const records = new PlainRecords();
    const log: Told = { balances: [], paid: [], void: [], unpaid: [], crashes: 0 };
    told.push(log);
    for (let isDone = false; !isDone; ) {
      const death = Promise.withResolvers<false>();
      const program = new MortalProcess(own, own.pick(DEATH_ODDS), () => death.resolve(false));
      const restored = restoreWallet({
        ...{ account, signer: bareSigner(account), clock, events: new EventHub() },
        access: network.accessFrom(program),
        records: records.usedBy(program),
        random: (length) => own.bytes(length),
        subaddresses: [],
        gapLimit: fog === undefined ? 1n : 0n,
        tombstoneDistance: 5n + BigInt(own.below(15)),
        damaged: new Set(),
        disconnect: async () => undefined,
      });
      const work = restored.then((wallet) => payAll(wallet, own, clock, log));
      isDone = await Promise.race([death.promise, work]);
      if (!isDone) {
        log.crashes++;
        await clock.sleep(own.below(5_000));
      }
    }
  };

  const stop = new AbortController();
  const lives = Promise.all(Array.from({ length: DEVICES }, (_, device) => live(device)));
  await clock.run(Promise.all([lives.finally(() => stop.abort()), network.run(stop.signal)]));
  return {
    seed,
    wrong: [...(await wrongBalances(account, ledger, told)), ...wrongPayments(told, network)],
    crashes: told.reduce((sum, { crashes }) => sum + crashes, 0),
    voids: told.reduce((sum, one) => sum + one.void.length, 0),
    faults: network.faults,
  };
}

/** Pays until every invoice is said to be paid; gives true. */
async function payAll(wallet: OpenWallet, random: FuzzRandom, clock: VirtualClock, log: Told): Promise<true> {
  const open = new Set(Array.from({ length: INVOICES }, (_, invoice) => `invoice-${invoice}`));
  const look = () => {
    const { blockCount } = wallet.snapshot;
    log.balances.push({ blockCount, total: wallet.snapshot.balance().total });
  };
  for (let tries = 0; open.size > 0; tries++) {
    if (tries === MAX_TRIES) {
      log.unpaid.push(...open);
      break;
    }
    const id = random.pick([...open]);
    try {
      const payment = await wallet.pay(
        { to: stranger, amount: 1_000n + BigInt(id.length) },
        { idempotencyKey: id },
      );
      look();
      const blockIndex = await payment.confirmed();
      log.paid.push({ id, blockIndex });
      open.delete(id);
    } catch (error) {
      if (!(error instanceof SdkError) && !(error instanceof Error && /no answer|lost/.test(error.message)))
        throw error;
      const known = await wallet.payment(id);
      if (known?.status.state === "void" && known.txHash !== undefined)
        log.void.push({ id, txHash: known.txHash });
    }
    look();
    await clock.sleep(PAUSE_MS);
  }
  await wallet.close();
  return true;
}

/** Compares what was told with an honest reading of all blocks. */
async function wrongBalances(
  account: AccountKey,
  ledger: MemoryLedger,
  told: readonly Told[],
): Promise<string[]> {
  const balances = [0n];
  const state = new WalletState(account, [], 1n);
  for await (const block of ledger.blocks(0n, 1n << 32n)) {
    state.apply(block);
    balances.push(state.balances().get(0n) ?? 0n);
  }
  return told.flatMap((one) =>
    one.balances
      .filter(({ blockCount, total }) => balances[Number(blockCount)] !== total)
      .map(
        ({ blockCount, total }) =>
          `${total} was told at ${blockCount} blocks, it was ${balances[Number(blockCount)]}`,
      ),
  );
}

function wrongPayments(told: readonly Told[], network: UnreliableNetwork): string[] {
  const blocks = [...network.made.values()];
  const count = `${blocks.length} payments were made for ${INVOICES} invoices`;
  const misplaced = told.flatMap(({ paid }) =>
    paid
      .filter(({ blockIndex }) => !blocks.includes(blockIndex))
      .map(({ id }) => `${id} was told to be in another block`),
  );
  const revived = told.flatMap((one) =>
    one.void.filter(({ txHash }) => network.made.has(txHash)).map(({ id }) => `${id} was void and was made`),
  );
  const unpaid = told.flatMap((one) => one.unpaid.map((id) => `${id} could not be paid`));
  return [...unpaid, ...(blocks.length === INVOICES ? [] : [count]), ...misplaced, ...revived];
}
