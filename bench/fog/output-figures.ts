/**
 * Fills a map of oblivious outputs to its capacity in one process, and verifies every proof that it returns. The times
 * are CPU times, and exclude the session's encryption and reading the ledger.
 */
import { randomInt } from "node:crypto";
import { getOutputsRequestCodec, getOutputsResponseCodec } from "@mobilecoin-ts/fog";
import { impliedMerkleRoot, isMembershipProofValid, RING_SIZE } from "@mobilecoin-ts/transaction";
import { OutputStore } from "../../packages/fog/ledger/src/enclave/output-store.ts";
import { packTxOuts, sampleTxOut } from "../../packages/fog/ledger/src/testing/sample-tx-outs.ts";
import type { Figure } from "./figure.ts";

const LOAD_BATCH = 10_000;
const PAYMENTS = 200;

/** Returns the CPU time of some work, in milliseconds. */
function measure(work: () => void): number {
  const before = process.cpuUsage();
  work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

/** Measures a full map of oblivious outputs: its load, its memory, and the rings of a payment with two inputs. */
export function outputFigures(count: number): Figure[] {
  // The store's work does not depend on the contents, so one batch is repeated.
  const records = packTxOuts(Array.from({ length: LOAD_BATCH }, (_, i) => sampleTxOut(i)));
  const emptyBytes = process.memoryUsage.rss();
  const store = new OutputStore(count);
  const loadMs = measure(() => {
    for (let firstIndex = 0; firstIndex < count; firstIndex += LOAD_BATCH) {
      store.add({ firstIndex, records, blockCount: 1n, latestBlockVersion: 3 });
    }
    store.finishLoading();
  });
  const times = Array.from({ length: PAYMENTS }, () => {
    const indices = Array.from({ length: 2 * RING_SIZE }, () => BigInt(randomInt(count)));
    const request = getOutputsRequestCodec.encode({ indices, merkleRootBlock: 0n });
    let response = request;
    const ms = measure(() => {
      response = store.answer(request);
    });
    const { results } = getOutputsResponseCodec.decode(response);
    const roots = results.map(({ proof }) => impliedMerkleRoot(proof).hash);
    if (!results.every(({ output, proof }, i) => isMembershipProofValid(output, proof, roots.at(i - 1)!))) {
      throw new Error("the store returned an invalid proof");
    }
    return ms;
  });
  // The first half warms up the code.
  const paymentMs = times.slice(PAYMENTS / 2).reduce((sum, ms) => sum + ms) / (PAYMENTS / 2);
  return [
    { name: `outputs.${count}.payment`, value: paymentMs, unit: "ms" },
    {
      name: `outputs.${count}.memory`,
      value: (process.memoryUsage.rss() - emptyBytes) / count,
      unit: "bytes",
    },
    { name: `outputs.${count}.load`, value: loadMs / 1000, unit: "s" },
  ];
}
