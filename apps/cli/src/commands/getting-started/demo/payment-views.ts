import { CHANGE_SUBADDRESS, shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex, compareBytes, equalBytes } from "@mobilecoin-ts/crypto";
import type { Devnet } from "@mobilecoin-ts/devnet";
import { formatTokenAmount, type WalletTxOut } from "@mobilecoin-ts/sdk";
import { type TxOut, validateConfirmationNumber, validateSenderMemo } from "@mobilecoin-ts/transaction";
import type { Actor, Cast } from "./cast.ts";
import { count, expectThat, type Narrator, shortHex } from "./narrator.ts";
import type { Paid } from "./payments.ts";

/** Shows a payment from three points of view: an outsider's, the payer's and the payee's. */
export function showViews(narrator: Narrator, devnet: Devnet, cast: Cast, paid: Paid): void {
  narrator.step(`Who can see what in the payment to ${paid.payee.name}`);
  showOutsiderView(narrator, devnet, paid);
  showPayerView(narrator, cast, paid);
  showPayeeView(narrator, cast, paid);
}

function showOutsiderView(narrator: Narrator, devnet: Devnet, { signed, blockIndex, amount }: Paid): void {
  const { prefix, signature } = signed.tx;
  narrator.say("An outsider who has the full transaction sees:");
  for (const [i, { proofs }] of prefix.inputs.entries()) {
    const members = proofs.map(({ index }) => index).sort((a, b) => Number(a - b));
    narrator.detail(`key image ${bytesToHex(signature.ringSignatures[i]!.keyImage)}`);
    narrator.detail(`spends one of these ${members.length} outputs, by global index: ${members.join(", ")}`);
  }
  narrator.detail(`fee ${formatTokenAmount(prefix.fee)}, expires at block ${prefix.tombstoneBlock}`);
  for (const [i, output] of prefix.outputs.entries()) showOutput(narrator, output, `output ${i + 1}`, amount);

  const { keyImages, outputs } = devnet.store.blockContents(blockIndex);
  const recorded = signature.ringSignatures.every(({ keyImage }) =>
    keyImages.some((other) => compareBytes(other, keyImage) === 0),
  );
  expectThat(recorded, "the block records the key images of the payment");
  narrator.say(
    `The ledger stores less: block ${blockIndex} contains ${count(keyImages.length, "key image")} and ` +
      `${count(outputs.length, "output")} (${outputs.length - prefix.outputs.length} of them for the fees),`,
  );
  narrator.say("but neither the rings nor the signatures.");
}

function showOutput(
  narrator: Narrator,
  { maskedAmount, publicKey, targetKey, eMemo }: TxOut,
  name: string,
  amount: bigint,
): void {
  expectThat(maskedAmount !== undefined && eMemo !== undefined, "outputs have amounts and memos");
  expectThat(maskedAmount.maskedValue !== amount, "the amount is masked");
  narrator.detail(
    `${name}: masked amount ${maskedAmount.maskedValue.toString(16).padStart(16, "0")}, ` +
      `commitment ${shortHex(maskedAmount.commitment)},`,
  );
  narrator.detail(
    `  one-time keys ${shortHex(targetKey)} and ${shortHex(publicKey)}, encrypted memo ${shortHex(eMemo)} (${eMemo.length} bytes)`,
  );
}

function outputOf(
  { wallet }: Actor,
  matches: (output: WalletTxOut) => boolean,
  description: string,
): WalletTxOut {
  const output = wallet.snapshot.outputs.find(matches);
  expectThat(output !== undefined, description);
  return output;
}

function nameOf(addressHash: Uint8Array, { contacts }: Cast, expected: Actor): string {
  const [name] =
    [...contacts].find(([, address]) => equalBytes(shortAddressHash(address), addressHash)) ?? [];
  expectThat(name === expected.name, `the memo identifies ${expected.name}`);
  return `${name} (address hash ${bytesToHex(addressHash)})`;
}

function showPayerView(narrator: Narrator, cast: Cast, paid: Paid): void {
  const { payer, payee, amount, blockIndex } = paid;
  const change = outputOf(
    payer,
    (output) => output.blockIndex === blockIndex && output.subaddressIndex === CHANGE_SUBADDRESS,
    "the payer finds the change",
  );
  const { memo } = change;
  expectThat(
    memo?.kind === "destination" && memo.totalOutlay - memo.fee === amount,
    "the change's memo shows the amount",
  );
  narrator.say(`${payer.name} uses the account keys to decrypt the same block:`);
  narrator.detail(
    `sent ${formatTokenAmount(amount)} to ${nameOf(memo.recipientHash, cast, payee)}, fee ${formatTokenAmount(memo.fee)}`,
  );
  narrator.detail(
    `change ${formatTokenAmount(change.amount.value)} in output ${change.globalIndex}, with a ${change.memo?.kind ?? "missing"} memo`,
  );
}

function showPayeeView(narrator: Narrator, cast: Cast, paid: Paid): void {
  const { signed, payer, payee, amount } = paid;
  const received = outputOf(
    payee,
    ({ txOut }) => equalBytes(txOut.publicKey, signed.outputPublicKey),
    "the payee finds the output",
  );
  expectThat(received.amount.value === amount, "the payee's output has the amount");
  const { memo, memoPayload, subaddressIndex } = received;
  const viewKey = payee.account.subaddressViewPrivateKey(subaddressIndex);
  const isAuthentic = validateSenderMemo(memoPayload, payer.wallet.address, viewKey, signed.outputPublicKey);
  expectThat(memo?.kind === "authenticatedSender" && isAuthentic, "the memo authenticates the payer");
  narrator.say(`${payee.name} uses the account keys to decrypt the payment:`);
  narrator.detail(`received ${formatTokenAmount(amount)} in output ${received.globalIndex}`);
  narrator.detail(
    `${received.memo?.kind ?? "missing"} memo: from ${nameOf(memo.senderHash, cast, payer)}, authenticated by the memo's MAC`,
  );

  const proves = ({ txOut }: WalletTxOut, confirmation: Uint8Array) =>
    validateConfirmationNumber(confirmation, txOut.publicKey, payee.account.viewPrivateKey);
  const tampered = Uint8Array.from(signed.confirmationNumber);
  tampered[0] = tampered[0]! ^ 1;
  const accepted = proves(received, signed.confirmationNumber);
  const acceptedCorrupted = proves(received, tampered);
  expectThat(accepted && !acceptedCorrupted, "only the payer's confirmation number is valid");
  narrator.detail(
    `confirmation number ${shortHex(signed.confirmationNumber)} provided by the payer: ${accepted ? "valid" : "invalid"};`,
  );
  narrator.detail(
    `  with one bit flipped: ${acceptedCorrupted ? "valid" : "invalid"}. A valid number proves to the payee who created this output.`,
  );
}
