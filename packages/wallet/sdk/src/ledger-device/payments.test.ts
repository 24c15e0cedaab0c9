import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { ledgerOfStrangers, MOB } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { ledgerSigner } from "./index.ts";
import { simulatedLedgerDevice } from "./testing/index.ts";

test.each([2, 3, 4])("pays at block version %i", async (version) => {
  const mnemonic = generateMnemonic();
  const ledger = ledgerOfStrangers();
  ledger.validates = true;
  ledger.blockVersion = version;
  const device = simulatedLedgerDevice({ mnemonic });
  await using signer = ledgerSigner({ connect: device.connect });
  await using wallet = await openWallet({ network: ledger, account: await signer.viewKeys(), signer });
  ledger.fund(wallet.address, [MOB, MOB]);
  await (await wallet.pay({ to: AccountKey.random().defaultSubaddress, amount: MOB })).confirmed();
  expect(device.prompts).toEqual(["sync", "transaction"]);
});
