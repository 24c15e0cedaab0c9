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
