import { compareBytes } from "@mobilecoin-ts/crypto";
import type { Devnet } from "@mobilecoin-ts/devnet";
import {
  type EnclaveCheck,
  formatTokenAmount,
  localNetwork,
  type OpenWallet,
  openWallet,
  type Payment,
  parseTokenAmount,
} from "@mobilecoin-ts/sdk";
import { RING_SIZE } from "@mobilecoin-ts/transaction";
import type { Cast } from "./cast.ts";
import { expectThat, milliseconds, type Narrator, shortHex, timed } from "./narrator.ts";
import { LAG_LIMIT_MS } from "./payments.ts";

const AMOUNT = parseTokenAmount("12.5");

const ENCLAVE_NAMES = {
  consensus: "consensus",
  fogIngest: "Fog ingest",
  fogView: "Fog view",
  fogLedger: "Fog ledger",
} as const;

/**
 * Sends a payment between two wallets that have no ledger, and shows each service on its path. The statements about
 * what each party learns must agree with docs/fog-privacy.md.
 */
export async function showFogPayment(narrator: Narrator, devnet: Devnet, { phones }: Cast): Promise<void> {
  const url = devnet.plan.services?.app;
  expectThat(url !== undefined, "the network runs Fog");
  const network = await localNetwork({ url });
  const aliceChecks: EnclaveCheck[] = [];
  const bobChecks: EnclaveCheck[] = [];
  await using alice = await openWallet({
    network,
    account: phones.alice.account,
    connect: { onEnclave: (check) => aliceChecks.push(check) },
  });
  await using bob = await openWallet({
    network,
    account: phones.bob.account,
    verifyBlocks: false,
    connect: { onEnclave: (check) => bobChecks.push(check) },
  });
  await Promise.all([alice.sync(), bob.sync()]);

  narrator.step("A payment from phone to phone, through Fog");
  narrator.say(
    `Alice (${phones.alice.name}) pays Bob (${phones.bob.name}) ${formatTokenAmount(AMOUNT)}. Their wallets have no ledger, so they use Fog.`,
  );
  narrator.say(
    "A wallet attests each enclave: it checks which code runs there before it trusts it with a secret.",
  );
  narrator.say(
    "Each step says what a party would learn on SGX hardware. These enclaves are simulated, and hide nothing.",
  );

  const { value: prepared, ms: preparing } = await timed(() =>
    alice.prepare({ to: bob.address, amount: AMOUNT }),
  );
  narrator.say("Fog report: Alice fetches the key that encrypts a hint about the recipient for Fog ingest");
  showAttestation(narrator, aliceChecks, "fogIngest");
  narrator.detail("The operator sees Alice's IP address, but not whom she pays.");

  narrator.say(
    `Fog ledger: Alice fetches a ring of ${RING_SIZE} outputs to hide her coin in, and signs: ${milliseconds(preparing)}`,
  );
  showAttestation(narrator, aliceChecks, "fogLedger");
  narrator.detail(
    "The operator later learns her payment's block, but not which coin she spends, because this Fog has oblivious outputs.",
  );

  const { value: payment, ms: submitting } = await timed(() => alice.submit(prepared));
  const keyImages = payment.keyImages.map((image) => shortHex(image)).join(", ");
  narrator.say(
    `Validators: an enclave accepts the transaction with key image ${keyImages}: ${milliseconds(submitting)}`,
  );
  showAttestation(narrator, aliceChecks, "consensus");
  narrator.detail("Operators see her IP address, but not the ring, amount or recipient.");

  const { value: blockIndex, ms: confirming } = await timed(() => payment.confirmed());
  await devnet.ledger.heldByAll(blockIndex, AbortSignal.timeout(LAG_LIMIT_MS));
  const paid = payment.transactionOutputs.find(({ role }) => role === "payee");
  const output = devnet.store
    .blockContents(blockIndex)
    .outputs.find(({ publicKey }) => paid !== undefined && compareBytes(publicKey, paid.publicKey) === 0);
  expectThat(output !== undefined, "the block contains Bob's output");
  narrator.say(
    `Block ${blockIndex}: Bob's output has the one-time key ${shortHex(output.targetKey)}: ${milliseconds(confirming)}`,
  );
  narrator.detail("Anyone can read the block, but not who paid whom or how much.");

  const { value: received, ms: finding } = await timed(() => receive(bob, alice, payment));
  expectThat(
    received?.value === AMOUNT && received.blockIndex === blockIndex,
    "Bob finds Alice's payment through Fog",
  );
  narrator.say(
    `Fog ingest: an enclave decrypts the output's hint ${shortHex(output.eFogHint)}, and stores a record for Bob`,
  );
  narrator.detail("Only the enclave learns the recipient, and it never learns the amount.");

  narrator.say(
    `Fog view: Bob finds ${formatTokenAmount(received.value)}, and verifies Alice's receipt: ${milliseconds(finding)}`,
  );
  showAttestation(narrator, bobChecks, "fogView");
  narrator.detail("The operator sees Bob's IP address, but not which records he receives.");
}

function showAttestation(
  narrator: Narrator,
  checks: readonly EnclaveCheck[],
  enclave: EnclaveCheck["enclave"],
): void {
  const outcome = checks.findLast((check) => check.enclave === enclave)?.outcome;
  expectThat(outcome?.isProven === true, `the wallet has attested the ${ENCLAVE_NAMES[enclave]} enclave`);
  narrator.detail(
    `attested the ${ENCLAVE_NAMES[enclave]} enclave: measurement ${shortHex(outcome.proof.mrEnclave)}`,
  );
}

/** Follows the recipient's ordinary sync schedule until the payment's receipt is verified. */
async function receive(recipient: OpenWallet, sender: OpenWallet, payment: Payment) {
  const [receipt] = await payment.receipts();
  expectThat(receipt !== undefined, "the payment has a receipt");
  for await (const _event of recipient.events({ signal: AbortSignal.timeout(LAG_LIMIT_MS) })) {
    const status = await recipient.verifyReceipt(receipt.bytes, { from: sender.address });
    if (status.state === "pending") continue;
    expectThat(status.state === "received", `the receipt is valid, not ${status.state}`);
    return status;
  }
  return undefined;
}
