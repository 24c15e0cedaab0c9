/** Records a wallet store with calls that had no idempotency key, and were aborted after the node had their transactions. */
import { rejects } from "node:assert/strict";
import { memoryStore, type OpenWallet, openWallet } from "@mobilecoin-ts/sdk";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import type { z } from "zod";
import { ACCOUNTS, MOB } from "./ledger-scenarios.ts";
import { readBlocks } from "./ledger-vectors.ts";
import { dumpStore, type storeOnChainSchema } from "./store-records.ts";

export const KEYLESS_CALLS_FILE = "keyless-calls.json.zst";

type Call = (
  wallet: OpenWallet,
  options: { readonly signal?: AbortSignal; readonly idempotencyKey?: string },
) => Promise<unknown>;

const { payer, ann, ben } = ACCOUNTS;

/** The recorded calls. Their stored hashes depend on these inputs, so never change them. */
export const KEYLESS_CALLS: Readonly<Record<string, Call>> = {
  pay: (wallet, options) =>
    wallet.pay({ to: ann.defaultSubaddress, amount: MOB, paymentRequestId: 7n }, options),
  "gifts.create": (wallet, options) => wallet.gifts.create(2n * MOB, { ...options, note: "Birthday" }),
  sweep: (wallet, options) => wallet.sweep(ben.defaultSubaddress, options),
};

/** Returns a chain and the payer's store. The payer has enough funds to repeat every call. */
export async function recordKeylessCalls(): Promise<z.infer<typeof storeOnChainSchema>> {
  const ledger = new MemoryLedger();
  ledger.fund(ben.defaultSubaddress, Array<bigint>(30).fill(1n));
  ledger.fund(payer.defaultSubaddress, [10n * MOB]);
  const store = memoryStore();
  const propose = ledger.propose.bind(ledger);

  for (const call of Object.values(KEYLESS_CALLS)) {
    const stop = new AbortController();
    ledger.propose = async (tx) => {
      // A wallet may submit the previous call's transaction again, which the ledger rejects.
      const outcome = await propose(tx);
      if (!outcome.accepted) return outcome;
      stop.abort();
      throw new Error("the recorder drops the node's response");
    };
    await using wallet = await openWallet({ account: payer, network: ledger, store });
    await rejects(call(wallet, { signal: stop.signal }));
  }

  ledger.fund(payer.defaultSubaddress, [10n * MOB]);
  return { blocks: await readBlocks(ledger, 0), records: await dumpStore(store) };
}
