import { AccountKey } from "@mobilecoin-ts/account";
import { expect, onTestFinished, test } from "vitest";
import { INTERNALS } from "../internals-key.ts";
import { mainnet } from "../network/mainnet.ts";
import { SimulatedPhone } from "../react-native/testing/simulated-phone.ts";
import type { MemoryLedger } from "../testing/memory-ledger.ts";
import { ledgerOfStrangers, MOB } from "../testing/people.ts";
import { openWallet as openInWorker } from "../worker/open-wallet.ts";
import { serveWallets } from "../worker/serve-wallets.ts";
import { openWallet } from "./open-wallet.ts";

const account = { rootEntropy: new Uint8Array(32).fill(1) };
const to = AccountKey.random().defaultSubaddress;

function openWorker(network: MemoryLedger) {
  const { port1, port2 } = new MessageChannel();
  serveWallets({ network }, port2);
  port2.start();
  onTestFinished(() => port1.close());
  return openInWorker({ account, network: mainnet, worker: port1 });
}

test.each([
  { kind: "direct", open: (network: MemoryLedger) => openWallet({ account, network }) },
  { kind: "worker", open: openWorker },
  { kind: "React Native", open: (network: MemoryLedger) => new SimulatedPhone(network).open({ account }) },
])("a $kind wallet finds a possible repeat", async ({ open }) => {
  const ledger = ledgerOfStrangers();
  ledger.fund(AccountKey.fromRootEntropy(account.rootEntropy).defaultSubaddress, [3n * MOB]);
  await using wallet = await open(ledger);
  await (await wallet.pay({ to, amount: "1 MOB" }, { idempotencyKey: "first" })).confirmed();
  await wallet.sync();

  const query = { to, value: MOB, tokenId: 0n };
  expect(
    await wallet[INTERNALS].findPossibleRepeats(query, { signal: new AbortController().signal }),
  ).toMatchObject({
    payments: [{ id: "first", outcome: "paid", amount: MOB }],
  });
  expect((await wallet[INTERNALS].findPossibleRepeats({ ...query, value: 2n * MOB })).payments).toEqual([]);
  expect(
    (await wallet[INTERNALS].findPossibleRepeats({ ...query, idempotencyKey: "first" })).payments,
  ).toEqual([]);
});
