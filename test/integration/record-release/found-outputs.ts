/** Records the store of a Fog wallet that was killed after a recovery had found an output that Fog view never reports. */
import { ok } from "node:assert/strict";
import { AccountKey } from "@mobilecoin-ts/account";
import { memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import type { z } from "zod";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { ACCOUNTS, MOB } from "./ledger-scenarios.ts";
import { readBlocks } from "./ledger-vectors.ts";
import { dumpStore, type storeOnChainSchema } from "./store-records.ts";

export const FOUND_OUTPUTS_FILE = "found-outputs.json.zst";

export const FOG_USER = AccountKey.fromRootEntropy(new Uint8Array(32).fill(3), {
  reportUrl: "insecure-fog://localhost",
  reportId: "",
  authoritySpki: new Uint8Array(32).fill(4),
});

/** The value of the output that both the log and the synced state have. */
export const SAVED_VALUE = 2n * MOB;
/** The value of the output that only the log has. */
export const LOGGED_VALUE = 5n * MOB;

/** Returns a chain, and the wallet's store at the moment at which it reported its second output. */
export async function recordFoundOutputs(): Promise<z.infer<typeof storeOnChainSchema>> {
  const network = await MemoryFogNetwork.create();
  const payWithoutHint = (value: bigint) => {
    const { txOut } = createTxOut({
      blockVersion: blockVersion(4),
      amount: { value, tokenId: 0n },
      recipient: FOG_USER.defaultSubaddress,
      eFogHint: fakeFogHint(),
    });
    network.append([txOut]);
  };
  network.fund(ACCOUNTS.ben.defaultSubaddress, [1n]);
  const store = memoryStore();
  await using wallet = await openWallet({ account: FOG_USER, network: network.fog, store });

  payWithoutHint(SAVED_VALUE);
  await wallet.sync();
  await wallet.recover();
  payWithoutHint(LOGGED_VALUE);
  await wallet.sync();
  await wallet.save();

  let records: Promise<Record<string, string>> | undefined;
  wallet.watch({
    output: ({ output }) => {
      if (output.amount.value === LOGGED_VALUE) records ??= dumpStore(store);
    },
    payment: () => {},
  });
  await wallet.recover();
  ok(records, "the recovery did not find the second output");
  return { blocks: await readBlocks(network, 0), records: await records };
}
