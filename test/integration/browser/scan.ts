import { AccountKey } from "@mobilecoin-ts/account";
import { openWallet } from "@mobilecoin-ts/sdk";
import { type ScanThreads, webThreads } from "@mobilecoin-ts/sdk/scan";
import { blockVersion, createTxOut, fakeFogHint } from "@mobilecoin-ts/transaction";
import { MemoryLedger } from "../../../packages/wallet/sdk/src/testing/memory-ledger.ts";

/**
 * Scans a ledger of mostly invalid outputs, which are cheap to skip. Returns the number of outputs found and of worker
 * replies.
 */
export async function scanInWorkers(): Promise<{ readonly found: number; readonly answers: number }> {
  const account = AccountKey.random();
  const { txOut } = createTxOut({
    blockVersion: blockVersion(4),
    amount: { value: 1n, tokenId: 0n },
    recipient: account.defaultSubaddress,
    eFogHint: fakeFogHint(),
  });
  const nobodys = { ...txOut, publicKey: new Uint8Array(32).fill(255) };
  const threads = webThreads(2);
  let responseCount = 0;
  const scanThreads: ScanThreads = {
    count: threads.count,
    start: ({ onReply, onFailure }) =>
      threads.start({
        onFailure,
        onReply(reply) {
          responseCount++;
          onReply(reply);
        },
      }),
  };
  const ledger = Object.assign(new MemoryLedger(), { scanThreads });
  for (let block = 0; block < 11; block++) {
    ledger.append([...new Array(1999).fill(nobodys), block === 7 ? txOut : nobodys]);
  }
  await using wallet = await openWallet({ account, network: ledger });
  await wallet.sync();
  return { found: wallet.snapshot.outputs.length, answers: responseCount };
}
