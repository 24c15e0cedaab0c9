import { AccountKey } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, encryptFogHint } from "@mobilecoin-ts/transaction";
import { beforeAll, expect, test } from "vitest";
import { MemoryLedgerService, MemoryView } from "../testing/index.ts";
import type { EnclaveCall } from "./enclave-call.ts";
import { balancesOf, FogAccount } from "./fog-account.ts";
import { LedgerClient } from "./ledger-client.ts";
import { TxOutSearch } from "./tx-out-search.ts";

const OUTPUT_COUNT = 10_000;
const TIMEOUT_MS = 300_000;

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(5));
const view = new MemoryView();
const ledger = new MemoryLedgerService();

beforeAll(() => {
  const recipient = account.defaultSubaddress;
  const eFogHint = encryptFogHint(view.ingressPublicKey, recipient);
  const amount = { value: 1n, tokenId: 0n };
  const outputs = Array.from(
    { length: OUTPUT_COUNT },
    () => createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint }).txOut,
  );
  view.append(outputs);
  ledger.append(outputs);
}, TIMEOUT_MS);

test("restores 10,000 outputs in 15 round trips", { timeout: TIMEOUT_MS }, async () => {
  let requests = 0;
  const withLimit =
    (limit: number, call: EnclaveCall): EnclaveCall =>
    (request, options) => {
      requests++;
      return call(options?.fitRequest?.(limit) ?? request);
    };
  const checkKeyImages = withLimit(60_000, ledger.services.checkKeyImages);
  const wallet = new FogAccount({
    account,
    queryView: withLimit(4096, view.query),
    ledger: new LedgerClient({ ...ledger.services, checkKeyImages }),
  });
  view.queries.length = 0;

  expect(balancesOf(await wallet.sync()).get(0n)).toBe(BigInt(OUTPUT_COUNT));
  expect(view.queries).toEqual([0, 40, 80, 160, 320, 500, 1000, 2000, 4000, 4000]);
  expect(requests).toBe(15);
});

test("finds each record once if retries reach servers with other limits", {
  timeout: TIMEOUT_MS,
}, async () => {
  const attempts = [[4096], [4096], [4096, undefined], [undefined, 4096], [4096, 777]];
  const queryView: EnclaveCall = (request, { fitRequest } = {}) =>
    view.query(fitRequest ? (attempts.shift() ?? [4096]).map((limit) => fitRequest(limit)).at(-1)! : request);
  const problems: unknown[] = [];
  const search = new TxOutSearch({ account, queryView, onProblem: (problem) => problems.push(problem) });
  view.queries.length = 0;

  const indices: number[] = [];
  for await (const records of search.poll({}))
    indices.push(...records.map(({ globalIndex }) => Number(globalIndex)));
  expect(view.queries.slice(5, 12)).toEqual([500, 1000, 2000, 500, 1000, 777, 1000]);
  expect(indices).toEqual(Array.from({ length: OUTPUT_COUNT }, (_, i) => i));
  expect([problems, search.blockCount]).toEqual([[], 1n]);
});
