import { AccountKey } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { createIdempotencyKey } from "@mobilecoin-ts/sdk/worker";
import { expect, test, vi } from "vitest";
import { sendTracked } from "../../spend/journaled.ts";
import { TestBrowser } from "../testing/test-browser.ts";
import { getIntents } from "./use-intents.ts";

const MOB = 10n ** 12n;

test("payments that two tabs confirm at the same moment select different inputs", async () => {
  const ledger = new MemoryLedger();
  const to = AccountKey.random().defaultSubaddress;
  ledger.fund(to, Array<bigint>(40).fill(1n));
  const browser = new TestBrowser(ledger);
  const sessions = [(await browser.openTab()).session, (await browser.openTab()).session];
  ledger.fund(
    sessions[0]!.account.value.wallet.address,
    [2n, 3n, 4n, 5n, 6n].map((count) => count * MOB),
  );
  for (const { account } of sessions) await account.value.refresh();
  // Neither transaction lands, so only the journal can keep the second one from the first one's inputs.
  ledger.fate = "forgotten";

  let building = 0;
  let mostBuilding = 0;
  await Promise.all(
    sessions.map((session) => {
      const account = session.account.value;
      const id = createIdempotencyKey();
      const pay = () => account.wallet.pay({ to, amount: MOB }, { idempotencyKey: id });
      const send = () => {
        mostBuilding = Math.max(mostBuilding, ++building);
        return sendTracked(account, { id, send: pay }).finally(() => building--);
      };
      return getIntents(session, account).run({ id, purpose: "pay", tokenId: 0n }, send, () => true);
    }),
  );
  expect(mostBuilding).toBe(1);
  // A transaction can be proposed more than once, so each is identified by its first output.
  const listSent = () => new Map(ledger.proposed.map((tx) => [tx.prefix.outputs[0]?.publicKey.join(), tx]));
  await vi.waitFor(() => expect(listSent().size).toBe(2), { timeout: 60_000 });
  const keyImages = [...listSent().values()].flatMap(({ signature }) =>
    signature.ringSignatures.map(({ keyImage }) => keyImage.join()),
  );
  expect(new Set(keyImages).size).toBe(keyImages.length);
});
