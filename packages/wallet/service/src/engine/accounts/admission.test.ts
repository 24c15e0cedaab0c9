import { AccountKey, generateMnemonic } from "@mobilecoin-ts/account";
import { expect, test } from "vitest";
import { ledgerOfStrangers, synced, testEngine, verifyingEngine } from "../../testing/test-engine.ts";
import { VerifiedView } from "../../testing/verified-view.ts";

const rootEntropy = new Uint8Array(32).fill(3);
const accountKey = AccountKey.fromRootEntropy(rootEntropy);
const fog = { reportUrl: "fog://fog.example", reportId: "", authoritySpki: new Uint8Array(8).fill(1) };

test("the same keys cannot be imported twice, whatever their Fog settings or kind", async () => {
  await using engine = await testEngine({ network: ledgerOfStrangers(1) });
  const { id } = await engine.importAccount({ rootEntropy }, { fog });
  const exists = (how: string) => ({
    code: "AccountExists",
    data: { id },
    message: expect.stringContaining(how),
  });
  await expect(engine.importAccount({ rootEntropy })).rejects.toMatchObject(exists("different Fog settings"));
  const viewAccountKey = accountKey.viewAccountKey();
  await expect(engine.importAccount({ viewAccountKey })).rejects.toMatchObject(exists("as a full account"));
  expect(engine.accounts).toHaveLength(1);
});

test("importing again from an earlier block appends the earlier deposits", async () => {
  const network = ledgerOfStrangers(1);
  for (const value of [1n, 2n]) network.fund(accountKey.defaultSubaddress, [value]);
  await using engine = await testEngine({ network });
  const { id } = await engine.importAccount({ accountKey }, { firstBlockIndex: 2n });
  await synced(engine, network);
  const cursor = engine.lastDepositCursor;
  await engine.removeAccount(id);
  const account = await engine.importAccount({ accountKey }, { firstBlockIndex: 1n });
  await synced(engine, network);
  expect(account.balances().get(0n)?.unspent).toBe(3n);
  expect(await engine.reads.deposits(cursor)).toMatchObject([{ amount: { value: 1n } }]);
});

test("with verified blocks, the error for a mnemonic without Fog shows the settings that keep the account's id", async () => {
  const network = Object.assign(new VerifiedView(ledgerOfStrangers(1)), { addressFog: fog });
  await using engine = await verifyingEngine({ network });
  await expect(engine.importAccount({ mnemonic: generateMnemonic() })).rejects.toThrow(
    /invoice ids depend on its Fog settings.*"report_url":"fog:\/\/fog.example"/,
  );
});
