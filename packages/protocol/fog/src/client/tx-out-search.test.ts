import { AccountKey } from "@mobilecoin-ts/account";
import { blockVersion, createTxOut, encryptFogHint } from "@mobilecoin-ts/transaction";
import { expect, test } from "vitest";
import { MemoryView } from "../testing/index.ts";
import { TxOutSearch } from "./tx-out-search.ts";

test("a search's state passes a response's records only after the caller has taken them", async () => {
  const account = AccountKey.random();
  const view = new MemoryView();
  const recipient = account.defaultSubaddress;
  const eFogHint = encryptFogHint(view.ingressPublicKey, recipient);
  const amount = { value: 1n, tokenId: 0n };
  view.append([createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint }).txOut]);
  const options = { account, queryView: view.query, onProblem: () => {} };
  const search = new TxOutSearch(options);
  const resume = async () => (await Array.fromAsync(new TxOutSearch(options, search.state).poll({}))).flat();

  const poll = search.poll({});
  expect((await poll.next()).value).toHaveLength(1);
  expect(await resume()).toHaveLength(1);
  await Array.fromAsync(poll);
  expect(await resume()).toHaveLength(0);
});
