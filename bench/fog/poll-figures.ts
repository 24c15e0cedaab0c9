/**
 * Counts a wallet's bytes and round trips. The services run in memory, because the client determines these numbers.
 *
 * The link has a 300 ms round trip, holds requests for 25 seconds, and states the limits of this project's servers.
 * Bytes are the plaintext of enclave queries and responses, and the messages of held requests. They exclude HTTP,
 * encryption, attestation and requests to nodes. Round trips are sequential, and include requests to nodes, but not
 * attestation or Fog reports. A proposed transaction enters a block immediately. `N` is the number of unspent outputs.
 *
 * | Result | Measurement |
 * |---|---|
 * | `N.restore` | The first sync with an empty store |
 * | `N.block` | A visible wallet's mean bytes per block, over 64 blocks that include two catch-ups |
 * | `N.query` | The bytes of a call to `sync` after one more block |
 * | `block.growth` | The large wallet's bytes per block, divided by the small wallet's |
 * | `block.cpu.growth` | Its CPU time per block, with the server's and without saves, divided by that with 100 outputs |
 * | `idle.` | A visible wallet's traffic in a day without blocks. To estimate data usage, use `payment.idle.bytes`. |
 * | `merge.100` | The round trips of `merge`, until one payment can spend 100 of 120 equal outputs |
 */
import { randomBytes } from "node:crypto";
import type { OpenWallet } from "@mobilecoin-ts/sdk";
import { blockVersion, createTxOut } from "@mobilecoin-ts/transaction";
import { median } from "../../test/testkit/runs/median.ts";
import type { Figure } from "./figure.ts";
import { MemoryLink, type Traffic } from "./memory-link.ts";
import { walletCallFigures } from "./wallet-call-figures.ts";

const MOB = 10n ** 12n;
const SMALL_WALLET_OUTPUTS = 10;
const CPU_BASELINE_OUTPUTS = 100;
const MERGE = { outputs: 120, needed: 100n };
/** A wallet that follows blocks catches up with Fog view at multiples of this block count. */
const CATCH_UP_BLOCKS = 32;
const MEASURED_BLOCKS = 2 * CATCH_UP_BLOCKS;
/** It is long enough for a sync, and short enough that most blocks cause no periodic save, whose cost grows with the wallet. */
const BLOCK_INTERVAL_MS = 3_000;
const DAY_MS = 86_400_000;

/** @param outputs The number of unspent outputs in the large wallet. */
export async function pollFigures(outputs: number): Promise<Figure[]> {
  const small = await measureSyncs(SMALL_WALLET_OUTPUTS);
  const large = await measureSyncs(outputs);
  const idle = await measureIdleDay();
  return [
    ...small.figures,
    ...large.figures,
    { name: "poll.block.growth", value: large.blockBytes / small.blockBytes, unit: "×" },
    {
      name: "poll.block.cpu.growth",
      value: large.blockCpuMs / (await measureSyncs(CPU_BASELINE_OUTPUTS)).blockCpuMs,
      unit: "×",
    },
    { name: "poll.idle.requests", value: idle.requests, unit: "per day" },
    { name: "poll.idle.bytes", value: idle.bytes, unit: "bytes per day" },
    { name: `poll.merge.${MERGE.needed}`, value: await countMergeRoundTrips(), unit: "round trips" },
    ...(await walletCallFigures()),
  ];
}

/** Measures a wallet's restore, the blocks that arrive while it is visible, and one block that it learns of by calling `sync`. */
async function measureSyncs(outputs: number) {
  using link = await MemoryLink.create();
  await using wallet = await openFundedWallet(link, outputs);
  const restore = await link.measure(() => wallet.sync());
  const { total } = wallet.snapshot.balance();
  if (total !== BigInt(outputs) * MOB) throw new Error(`expected ${outputs} MOB, got ${total} picoMOB`);

  const cpuTimes: number[] = [];
  const blocks = await whileVisible(link, wallet, async () => {
    while (Number(wallet.blockCount) % CATCH_UP_BLOCKS !== 0) await followPayment(link, wallet);
    return link.measure(async () => {
      for (let i = 0; i < MEASURED_BLOCKS; i++) cpuTimes.push(await followPayment(link, wallet));
    });
  });
  appendPayment(link);
  const query = await link.measure(() => wallet.sync());

  const name = `poll.${outputs}`;
  const blockBytes = blocks.bytes / MEASURED_BLOCKS;
  const figures: Figure[] = [
    { name: `${name}.restore`, value: restore.roundTrips, unit: "round trips" },
    { name: `${name}.restore.bytes`, value: restore.bytes, unit: "bytes" },
    { name: `${name}.block`, value: blockBytes, unit: "bytes" },
    { name: `${name}.query`, value: query.bytes, unit: "bytes" },
  ];
  return { figures, blockBytes, blockCpuMs: median(cpuTimes) };
}

async function measureIdleDay(): Promise<Traffic> {
  using link = await MemoryLink.create();
  await using wallet = await openFundedWallet(link, SMALL_WALLET_OUTPUTS);
  return await whileVisible(link, wallet, async () => {
    // From its first block on, a wallet names the certificate chain in each held request.
    await followPayment(link, wallet);
    return link.measure(() => link.clock.sleep(DAY_MS));
  });
}

async function countMergeRoundTrips(): Promise<number> {
  using link = await MemoryLink.create();
  await using wallet = await openFundedWallet(link, MERGE.outputs);
  await wallet.sync();
  const amount = MERGE.needed * MOB;
  const { roundTrips } = await link.measure(async () => {
    for await (const step of wallet.merge({ amount })) await step.approve();
  });
  const { merges } = await wallet.quote({ to: link.createAccount().defaultSubaddress, amount });
  if (merges !== 0) throw new Error(`expected no further merges, got ${merges}`);
  return roundTrips;
}

function openFundedWallet(link: MemoryLink, outputs: number): Promise<OpenWallet> {
  const account = link.createAccount();
  link.chain.fund(account.defaultSubaddress, Array(outputs).fill(MOB));
  return link.openWallet(account);
}

/** Announces a block with another account's payment: two inputs, and outputs for the payee, the change and the fee. Returns the block count. */
function appendPayment(link: MemoryLink): bigint {
  const recipient = link.createAccount().defaultSubaddress;
  const txOuts = Array.from({ length: 3 }, () => {
    const eFogHint = link.chain.hintFor(recipient);
    const amount = { value: MOB, tokenId: 0n };
    return createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint }).txOut;
  });
  const index = link.chain.append(txOuts, [randomBytes(32), randomBytes(32)]);
  link.announce();
  return index + 1n;
}

/**
 * Announces a payment and waits for the block interval. Returns this thread's CPU time during it, in
 * milliseconds. Throws unless the wallet has synced the block within the interval.
 */
async function followPayment(link: MemoryLink, wallet: OpenWallet): Promise<number> {
  const blockCount = appendPayment(link);
  const start = process.threadCpuUsage();
  await link.clock.sleep(BLOCK_INTERVAL_MS);
  const { user, system } = process.threadCpuUsage(start);
  if (wallet.blockCount !== blockCount)
    throw new Error(`expected ${blockCount} synced blocks, got ${wallet.blockCount}`);
  return (user + system) / 1000;
}

/** Returns the result of `run`, during which the wallet syncs on its default schedule. Throws if a sync fails. */
async function whileVisible<T>(link: MemoryLink, wallet: OpenWallet, run: () => Promise<T>): Promise<T> {
  const stopped = new AbortController();
  const follow = async () => {
    for await (const event of wallet.events({ signal: stopped.signal }))
      if (event.type === "unreachable") throw event.error;
  };
  // The pause lets the stream's first sync finish.
  const running = link.clock.sleep(BLOCK_INTERVAL_MS).then(run);
  const [result] = await Promise.all([running.finally(() => stopped.abort()), follow()]);
  return result;
}
