import { AccountKey } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { expect, test } from "vitest";
import { TestBrowser } from "../testing/test-browser.ts";
import { findPayer } from "./find-payer.ts";
import { getIntents } from "./use-intents.ts";

const MOB = 10n ** 12n;

test("finds a payment in an account that is not selected, from its confirmation on", async () => {
  const ledger = new MemoryLedger();
  const to = AccountKey.random().defaultSubaddress;
  ledger.fund(to, Array<bigint>(40).fill(1n));
  const browser = new TestBrowser(ledger);
  const first = (await browser.openTab()).session;
  const savings = await first.vault.addAccount({ name: "Savings" });
  await first.refreshAccounts();
  await first.chooseAccount(savings.id);
  const payer = first.account.value;
  ledger.fund(payer.wallet.address, [5n * MOB]);
  const payment = await payer.wallet.pay({ to, amount: MOB });
  await payment.confirmed();

  const { session } = await browser.openTab();
  expect(session.account.value.name).toBe("Alice");
  expect((await findPayer(session, payment.id))?.id).toBe(savings.id);
  expect(await findPayer(session, "unknown")).toBeUndefined();

  const started = Promise.withResolvers<void>();
  const sent = Promise.withResolvers<string>();
  const send = () => {
    started.resolve();
    return sent.promise;
  };
  const building = getIntents(first, payer).run(
    { id: "building", purpose: "pay", tokenId: 0n },
    send,
    () => true,
  );
  await started.promise;
  expect((await findPayer(session, "building"))?.id).toBe(savings.id);
  expect(await findPayer(session, "unknown")).toBeUndefined();
  expect((await findPayer(first, payment.id))?.id).toBe(savings.id);
  sent.resolve("building");
  await building;
});
