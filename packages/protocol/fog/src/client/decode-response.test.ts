import { createRouterTransport } from "@connectrpc/connect";
import { expect, test } from "vitest";
import { LedgerClient } from "./ledger-client.ts";
import { queryView } from "./view-client.ts";

/** Returns an enclave call whose response repeats an empty field. */
const respondWith = (number: number, count: number) => async () =>
  new Uint8Array(2 * count).map((_, i) => (i % 2 === 0 ? (number << 3) | 2 : 0));

function openLedger(number: number, count: number): LedgerClient {
  const call = respondWith(number, count);
  return new LedgerClient({
    transport: createRouterTransport(() => {}),
    checkKeyImages: call,
    getOutputs: call,
  });
}

test.each([
  ["key images", 3, 65_536, (number: number, count: number) => openLedger(number, count).checkKeyImages([])],
  ["proofs", 1, 2_000, (number: number, count: number) => openLedger(number, count).provenTxOuts([0n])],
  [
    "search keys",
    10,
    65_536,
    (number: number, count: number) =>
      queryView(respondWith(number, count), { searchKeys: [], lastEventId: 0n, startBlock: 0n }),
  ],
])(
  "the decrypted response for %s has limits on its fields and its results",
  async (_name, results, limit, query) => {
    const rejection = (reason: string) => ({ code: "BadAnswer", message: expect.stringContaining(reason) });
    await expect(query(15, 250_000)).rejects.toMatchObject(rejection("fields, which is the limit"));
    await expect(query(results, limit + 1)).rejects.toMatchObject(rejection(`more than ${limit} elements`));
  },
);
