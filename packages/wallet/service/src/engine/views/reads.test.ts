import { expect, test } from "vitest";
import { ledgerOfStrangers, testEngine } from "../../testing/test-engine.ts";

test("a list fails instead of ending early if its account is removed while it is read", async () => {
  await using engine = await testEngine({ network: ledgerOfStrangers() });
  const { id } = await engine.createAccount();
  const addresses = engine.reads.addresses(id)[Symbol.asyncIterator]();
  await addresses.next();
  await engine.removeAccount(id);
  await expect(Array.fromAsync({ [Symbol.asyncIterator]: () => addresses })).rejects.toMatchObject({
    code: "AccountNotFound",
  });
});
