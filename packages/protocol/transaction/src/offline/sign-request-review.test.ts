import { CHANGE_SUBADDRESS, type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { describe, expect, test } from "vitest";
import { rejections } from "../builder/testing-rejection.ts";
import { TestWorld } from "../builder/testing-world.ts";
import { TransactionBuilder } from "../builder/transaction-builder.ts";
import type { TxOutSummaryUnblindingData } from "../builder/unblinding-data.ts";
import { outputSecretsOf } from "../builder/unsigned-tx.ts";
import { reportOfRequest, reviewSignRequest } from "./sign-request-review.ts";
import type { TxSignRequest } from "./signer-messages.ts";
import { FEE, ID, V3, withOffer } from "./testing/offline-payment.ts";
import { txSignRequest } from "./view-only-signing.ts";

const INPUT_SUBADDRESS = 7_000_000n;
const UNSEARCHED_SUBADDRESS = 5_000_000n;
const world = new TestWorld(V3, "review");
const account = world.account();
const stranger = world.account().defaultSubaddress;
const amount = { value: 900n, tokenId: 0n };
const input = world.fund(account, { value: amount.value + FEE.value, tokenId: 0n }, INPUT_SUBADDRESS);

/** Builds a request with one output. `change` alters that output's unblinding data. */
function requestTo(to: PublicAddress, change: Partial<TxOutSummaryUnblindingData> = {}): TxSignRequest {
  const builder = new TransactionBuilder({ blockVersion: V3, fee: FEE, random: world.random });
  builder.addInput(world.credentials(input));
  builder.addOutput(amount, to);
  builder.setTombstoneBlock(150n);
  const unsigned = builder.buildUnsigned();
  const txOutUnblindingData = unsigned.txOutUnblindingData.map((data) => ({ ...data, ...change }));
  return txSignRequest({ ...unsigned, txOutUnblindingData }, ID);
}

/** An address whose outputs open with the account's view key but are spent with the stranger's key. */
const lookalike: PublicAddress = {
  ...stranger,
  viewPublicKey: Point.decode(stranger.spendPublicKey).multiply(account.viewPrivateKey).encode(),
};

function expectBothReject(request: TxSignRequest, code: string): void {
  expect(rejections(() => reviewSignRequest(account, request))).toEqual([code]);
  expect(rejections(() => reportOfRequest(account, request))).toEqual([code]);
}

describe("an output belongs to the account", () => {
  test.each([0n, 1n, 99n, CHANGE_SUBADDRESS, INPUT_SUBADDRESS])("at subaddress %s", (subaddress) => {
    const request = requestTo(account.subaddress(subaddress));
    expect(reviewSignRequest(account, request)).toEqual([{ kind: "own", subaddress, amount }]);
  });

  test.each([100n, 9_999n])("but is unusual at subaddress %s, which wallets do not scan", (subaddress) => {
    const request = requestTo(account.subaddress(subaddress));
    expect(reviewSignRequest(account, request)).toEqual([
      { kind: "own", subaddress, amount, isUnusual: true },
    ]);
  });

  test("without a transaction private key", () => {
    const request = requestTo(account.subaddress(12n), { txPrivateKey: undefined });
    expect(reportOfRequest(account, request).balances).toEqual([
      { entity: { kind: "ourself" }, tokenId: 0n, value: -FEE.value },
    ]);
  });

  test("beyond the searched range only if the caller names the subaddress", () => {
    const address = account.subaddress(UNSEARCHED_SUBADDRESS);
    const request = requestTo(address, { txPrivateKey: undefined });
    expect(reviewSignRequest(account, request)).toEqual([{ kind: "address", address, amount }]);
    expect(reviewSignRequest(account, request, [UNSEARCHED_SUBADDRESS])).toMatchObject([{ kind: "own" }]);
  });
});

describe("an output leaves the account", () => {
  test.each([
    ["the account's view key and another spend key", lookalike],
    [
      "another view key and the account's spend key",
      { ...account.defaultSubaddress, viewPublicKey: stranger.viewPublicKey },
    ],
  ])("if its address has %s", (_, address) => {
    expect(reportOfRequest(account, requestTo(address)).balances).toEqual([
      { entity: { kind: "ourself" }, tokenId: 0n, value: -amount.value - FEE.value },
      { entity: { kind: "address", addressHash: shortAddressHash(address) }, ...amount },
    ]);
  });

  test("if it opens with the view key and the request omits the recipient", () => {
    const request = requestTo(lookalike, { address: undefined, txPrivateKey: undefined });
    expect(reviewSignRequest(account, request)).toEqual([{ kind: "undisclosed", amount }]);
    expect(rejections(() => reportOfRequest(account, request))).toEqual([
      "txSummary: MissingDataRequiredToVerifyTxOutRecipient",
    ]);
  });

  test("if the request has only output secrets", () => {
    const request = requestTo(stranger);
    const outputs = request.disclosure.kind === "secrets" ? [] : outputSecretsOf(request.disclosure.outputs);
    expect(reviewSignRequest(account, { ...request, disclosure: { kind: "secrets", outputs } })).toEqual([
      { kind: "undisclosed", amount },
    ]);
  });
});

describe("a request is rejected", () => {
  test.each([
    ["with", {}],
    ["without", { txPrivateKey: undefined }],
  ])("if it labels a lookalike output as change, %s the transaction private key", (_, change) => {
    const request = requestTo(lookalike, { address: account.subaddress(CHANGE_SUBADDRESS), ...change });
    expect(rejections(() => reviewSignRequest(account, request))).toEqual([
      "txSummary: AddressVerificationFailed",
    ]);
  });

  test("if it misstates an amount", () => {
    const unmaskedAmount = { ...amount, blinding: Scalar.ONE };
    expectBothReject(
      requestTo(account.defaultSubaddress, { unmaskedAmount }),
      "txSummary: AmountVerificationFailed",
    );
  });

  test("if it leaves out an output", () => {
    const disclosure = { kind: "unblindingData", outputs: [] } as const;
    expectBothReject({ ...requestTo(stranger), disclosure }, "txSummary: ZipExact");
  });

  test("if input rules make the account's own input look like a swap", () => {
    const request = requestTo(stranger, { address: undefined, txPrivateKey: undefined });
    const { txPrefix } = request;
    const offered = withOffer().txPrefix.inputs.at(-1)!.inputRules!;
    const inputRules = { ...offered, requiredOutputs: txPrefix.outputs };
    const inputs = txPrefix.inputs.map((txIn) => ({ ...txIn, inputRules }));
    expectBothReject({ ...request, txPrefix: { ...txPrefix, inputs } }, "offlineSigner: InvalidField");
  });
});
