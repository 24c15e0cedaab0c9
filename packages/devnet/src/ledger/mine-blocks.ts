/**
 * Consensus takes a transaction per block, which is too slow for thousands of blocks. Mined blocks are therefore
 * appended to the ledgers of stopped nodes. Each has a random key image and one output of 0 MOB that has no owner, so no
 * balance changes. Nodes sign them with their message-signing keys, because no enclave forms them.
 */
import { setImmediate } from "node:timers/promises";
import { ed25519PublicKey, equalBytes } from "@mobilecoin-ts/crypto";
import { Scalar, systemRandom } from "@mobilecoin-ts/curve";
import { makeChildBlock, signBlock, signBlockMetadata } from "@mobilecoin-ts/ledger";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { wallClock } from "@mobilecoin-ts/runtime";
import { createIdempotencyKey, memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { keyImageOf } from "@mobilecoin-ts/transaction";
import type { NetworkAccess } from "../client/network-access.ts";
import { nodeLedgerFolder } from "../plan/network-plan.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import { DEVNET_ACCOUNT_COUNT, devnetAccount } from "./devnet-accounts.ts";
import { createDecoySource, syncLedgers } from "./devnet-ledger.ts";

/** The first block version that requires metadata. */
const METADATA_SINCE_VERSION = 3;

/**
 * Sends one block through consensus if the ledger has no attestation evidence for mined blocks to reuse. Returns the
 * number of blocks created.
 */
export async function prepareMining(
  { blockVersion }: NetworkPlan,
  ledger: NetworkAccess,
  signal: AbortSignal,
): Promise<number> {
  const { store } = ledger;
  if (blockVersion < METADATA_SINCE_VERSION) return 0;
  if (store.blockMetadata(store.blockCount() - 1n) !== undefined) return 0;
  await using wallet = await openWallet({
    account: devnetAccount(DEVNET_ACCOUNT_COUNT - 1),
    network: ledger,
    store: memoryStore(),
    acceptsUnusualFees: true,
  });
  const payment = await wallet.pay(
    { to: wallet.address, amount: 1n },
    { idempotencyKey: createIdempotencyKey(), signal },
  );
  await payment.confirmed({ pollInterval: 20, signal });
  return 1;
}

/** Appends blocks to every node's ledger. The nodes must be stopped. It stops early if `onBlock` returns false. */
export async function appendBlocks(
  plan: NetworkPlan,
  count: number,
  onBlock: (done: number) => boolean,
): Promise<void> {
  await syncLedgers(plan);
  await using parts = new AsyncDisposableStack();
  const writers = plan.nodes.map((node) => {
    const store = parts.use(LedgerStore.open(nodeLedgerFolder(node)));
    const template = store.blockMetadata(store.blockCount() - 1n);
    // `syncLedgers` copies blocks with another node's metadata.
    const author = plan.nodes.find(
      ({ messageSigningSeed }) =>
        template && equalBytes(ed25519PublicKey(messageSigningSeed), template.nodeKey),
    );
    return { store, template, seed: (author ?? node).messageSigningSeed };
  });
  const first = writers[0]!.store;
  const { blockVersion } = plan;
  const createDecoy = createDecoySource(blockVersion);
  for (let done = 1; done <= count; done++) {
    const contents = {
      keyImages: [keyImageOf(Scalar.random(systemRandom))],
      outputs: [createDecoy()],
      validatedMintConfigTxs: [],
      mintTxs: [],
    };
    const block = makeChildBlock(first.latestBlock(), blockVersion, contents, first.rootElement());
    const signedAt = BigInt(Math.floor(wallClock.now() / 1000));
    for (const { store, template, seed } of writers) {
      const metadata = template && signBlockMetadata({ ...template.contents, blockId: block.id }, seed);
      store.appendBlock({ block, contents, signature: signBlock(block, seed, signedAt), metadata });
    }
    if (!onBlock(done)) return;
    await setImmediate();
  }
}
