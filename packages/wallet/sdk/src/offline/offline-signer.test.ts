import { AccountKey } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import {
  type OutputDisclosure,
  outputSecretsOf,
  txSignRequestFile,
} from "@mobilecoin-ts/transaction/offline";
import { expect, test } from "vitest";
import { ledgerOfStrangers, MOB } from "../testing/people.ts";
import { openWallet } from "../wallet/open-wallet.ts";
import { answerSignerRequest, readSignerRequest } from "./offline-signer.ts";

test("a request with false or missing recipients is neither summarized nor signed", async () => {
  const account = AccountKey.random();
  const ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, [3n * MOB]);
  await using wallet = await openWallet({ account, network: ledger });
  const payment = await wallet.prepareUnsigned({ to: AccountKey.random().defaultSubaddress, amount: MOB });
  const request = txSignRequestFile.parse(await payment.signingRequest());
  const outputs = request.disclosure.kind === "secrets" ? [] : request.disclosure.outputs;
  const fileWith = (disclosure: OutputDisclosure) => txSignRequestFile.format({ ...request, disclosure });
  const rejected = expect.objectContaining({ code: "ForeignRequest" });

  for (const address of [account.defaultSubaddress, undefined]) {
    const file = fileWith({ kind: "unblindingData", outputs: outputs.map((data) => ({ ...data, address })) });
    expect(() => readSignerRequest(account, file)).toThrow(rejected);
    expect(() => answerSignerRequest(account, file, systemRandom)).toThrow(rejected);
  }

  const olderFormat = fileWith({ kind: "secrets", outputs: outputSecretsOf(outputs) });
  expect(answerSignerRequest(account, olderFormat, systemRandom)).toContain("ring_signatures");
});

test.each([
  ["a subaddress that is referenced by a tiny input", 7_777_777_777_777_777n, 1n, true],
  ["an unused reserved subaddress", 2n ** 63n + 5n, 1n, true],
  ["a subaddress beyond the gap limit", 9_999n, 0n, true],
  ["a subaddress that only its memo identifies", 2n ** 40n, 0n, true],
  ["a low subaddress", 99n, 0n, false],
  ["the subaddress that it was spent from", 250_000n, 900n * MOB, false],
])("change to %s", async (_, subaddress, held, isUnusual) => {
  const account = AccountKey.random();
  const ledger = ledgerOfStrangers();
  ledger.fund(account.defaultSubaddress, [2n * MOB]);
  if (held > 0n) ledger.fund(account.subaddress(subaddress), [held]);
  await using wallet = await openWallet({ account, network: ledger, subaddresses: [subaddress] });
  const inputs = (await wallet.sync()).outputs.map(({ txOut }) => txOut.publicKey);
  const payment = await wallet.prepareUnsigned(
    { to: AccountKey.random().defaultSubaddress, amount: isUnusual || held === 0n ? MOB : 3n * MOB },
    { changeTo: subaddress, inputs },
  );
  const amount = { value: MOB + held - 400_000_000n, tokenId: 0n };
  expect(readSignerRequest(account, await payment.signingRequest())).toMatchObject({
    unusualOutputs: isUnusual ? [{ subaddress, amount }] : [],
  });
});
