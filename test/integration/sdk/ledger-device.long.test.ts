import { generateMnemonic } from "@mobilecoin-ts/account";
import { createDevnet } from "@mobilecoin-ts/devnet/testing";
import { openWallet, parseTokenAmount } from "@mobilecoin-ts/sdk";
import { ledgerSigner } from "@mobilecoin-ts/sdk/ledger-device";
import { simulatedLedgerDevice } from "@mobilecoin-ts/sdk/ledger-device/testing";
import { expect, test } from "vitest";

test("the devnet accepts a Ledger device's payments at block versions 2, 3 and 4", async () => {
  await using devnet = await createDevnet({ blockVersion: 2 });
  const { network } = devnet;
  const device = simulatedLedgerDevice({ mnemonic: generateMnemonic() });
  const blind: boolean[] = [];
  await using signer = ledgerSigner({
    connect: device.connect,
    onStatus: (status) => status.kind === "approveTransaction" && blind.push(status.blindHash !== undefined),
  });
  const { viewPrivateKey, spendPublicKey } = await signer.viewKeys();
  const address = await signer.subaddressKeys(0n, { fog: network.fog });
  const account = { viewPrivate: viewPrivateKey.toBytes(), spendPublic: spendPublicKey.encode(), address };
  await using wallet = await openWallet({ network, account, signer });
  await using payee = await openWallet({ network, account: generateMnemonic() });
  const amount = parseTokenAmount("3");

  for (const [i, blockVersion] of [2, 3, 4].entries()) {
    if (i > 0) await devnet.changeRules({ blockVersion });
    // Each payment needs two inputs.
    await devnet.fund(wallet.address, parseTokenAmount("1.6"));
    await devnet.fund(wallet.address, parseTokenAmount("1.6"));
    await (await wallet.pay({ to: payee.address, amount }, { idempotencyKey: `order ${i}` })).confirmed();
    await expect.poll(async () => (await payee.sync()).balance().total).toBe(BigInt(i + 1) * amount);
  }
  expect(blind).toEqual([true, false, false]);
  const { entries } = await payee.history({ contacts: new Map([["Alice", address]]) });
  const senders = entries.map(({ counterparties }) => counterparties[0]?.contact);
  expect(senders).toEqual(["Alice", "Alice", "Alice"]);
});
