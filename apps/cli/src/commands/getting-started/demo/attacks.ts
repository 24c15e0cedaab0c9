import { PROPOSE_TX_RESULTS, type ProposeTxResult } from "@mobilecoin-ts/consensus";
import { bytesToHex, compareBytes } from "@mobilecoin-ts/crypto";
import { DEVNET_BLOCK_VERSION, type Devnet } from "@mobilecoin-ts/devnet";
import { formatTokenAmount, memoryStore, openWallet, parseTokenAmount } from "@mobilecoin-ts/sdk";
import {
  DEFAULT_MINIMUM_FEE,
  keyImagesOf,
  TransactionError,
  type Tx,
  verifyRingCt,
} from "@mobilecoin-ts/transaction";
import {
  inventedInput,
  signHonestly,
  signUnbalanced,
  unsignedPayment,
  unspentInput,
  withCorruptedProof,
  withOtherAmount,
} from "./attack-transactions.ts";
import type { Actor, Cast } from "./cast.ts";
import { count, expectThat, type Narrator, shortHex } from "./narrator.ts";
import { confirmedByAll, prepare } from "./payments.ts";

/** Tries attacks that are available to any account owner, and shows the node's responses. */
export async function showAttacks(narrator: Narrator, devnet: Devnet, cast: Cast): Promise<void> {
  narrator.step("Attacks");
  const attacker = cast.funded[3]!;
  const accomplice = cast.funded[2]!;
  await doubleSpend(narrator, devnet, attacker, accomplice);
  const blocks = devnet.store.blockCount();
  await inflation(narrator, devnet, attacker, accomplice);
  await wrongProof(narrator, devnet, attacker, accomplice);
  const nodes = await devnet.status();
  const waiting = nodes.reduce((sum, { pendingValues = 0 }) => sum + pendingValues, 0);
  expectThat(
    devnet.store.blockCount() === blocks && waiting === 0,
    `the attacks left the ledger at ${blocks} blocks with no pending values (${nodes
      .map(
        ({ name, blockCount, pendingValues }) =>
          `${name} has ${blockCount} blocks and ${pendingValues} pending values`,
      )
      .join(", ")})`,
  );
  narrator.say(
    `The ledger still has ${count(devnet.store.blockCount(), "block")}; ${count(waiting, "transaction")} ` +
      "are pending.",
  );
}

/** Proposes a transaction and checks that the node rejects it with `expected`. */
async function requireRejected(
  narrator: Narrator,
  devnet: Devnet,
  tx: Tx,
  expected: ProposeTxResult,
): Promise<void> {
  const blocks = devnet.store.blockCount();
  const outcome = await devnet.ledger.propose(tx);
  expectThat(!outcome.accepted, `the node rejects the transaction with ${expected}`);
  const { result, message } = outcome;
  expectThat(result === expected, `the node rejects the transaction with ${expected}, not ${result}`);
  expectThat(devnet.store.blockCount() === blocks, "a rejected transaction creates no block");
  narrator.detail(`rejected: ${result} (${PROPOSE_TX_RESULTS[expected]})`);
  narrator.detail(`reason: ${message}`);
}

async function doubleSpend(
  narrator: Narrator,
  devnet: Devnet,
  attacker: Actor,
  accomplice: Actor,
): Promise<void> {
  narrator.say("Double spend: two devices with the same keys spend the same output");
  const amount = parseTokenAmount("10");
  const to = accomplice.wallet.address;
  const first = await prepare(attacker.wallet, { to, amount });
  await using secondDevice = await openWallet({
    account: attacker.account,
    network: devnet.ledger,
    store: memoryStore(),
  });
  const second = await prepare(secondDevice, { to: attacker.wallet.address, amount });
  const [image] = keyImagesOf(first.signed.tx.signature);
  const [secondKeyImage] = keyImagesOf(second.signed.tx.signature);
  expectThat(
    image !== undefined && secondKeyImage !== undefined && compareBytes(image, secondKeyImage) === 0,
    "both transactions spend the same output",
  );
  const submitted = await attacker.wallet.submit(first.payment);
  const blockIndex = await confirmedByAll(devnet, submitted);
  narrator.detail(
    `the first payment is in block ${blockIndex}; the second reveals the same key image ${shortHex(secondKeyImage)}`,
  );
  await requireRejected(narrator, devnet, second.signed.tx, "ContainsSpentKeyImage");
}

async function inflation(
  narrator: Narrator,
  devnet: Devnet,
  attacker: Actor,
  accomplice: Actor,
): Promise<void> {
  const input = await unspentInput(devnet, attacker);
  const extra = parseTokenAmount("1000000");
  const available = input.value - DEFAULT_MINIMUM_FEE;
  narrator.say(
    `Inflation: ${formatTokenAmount(input.value)} in, ${formatTokenAmount(available + extra)} plus the fee out`,
  );
  const to = accomplice.wallet.address;
  const inflated = await unsignedPayment(devnet, attacker, [input], [{ to, value: available + extra }]);
  const error = signingError(() => signHonestly(inflated, attacker));
  expectThat(error?.code === "ValueNotConserved", "the builder fails with ValueNotConserved");
  narrator.detail(`the builder refuses to sign: ${error.code}, ${error.message}`);

  const forged = signUnbalanced(inflated, attacker);
  narrator.detail("so the attacker signs it anyway, with a genuine range proof and a genuine ring signature");
  await requireRejected(narrator, devnet, forged, "InvalidTransactionSignature");

  const honest = signHonestly(
    await unsignedPayment(devnet, attacker, [input], [{ to, value: available }]),
    attacker,
  );
  narrator.detail("or signs an honest transaction and then swaps in the larger commitment and masked amount");
  await requireRejected(narrator, devnet, withOtherAmount(honest, forged), "InvalidTransactionSignature");
}

async function wrongProof(
  narrator: Narrator,
  devnet: Devnet,
  attacker: Actor,
  accomplice: Actor,
): Promise<void> {
  narrator.say("Invalid proof: one bit of a membership proof is flipped before the transaction is signed");
  const to = accomplice.wallet.address;
  const input = await unspentInput(devnet, attacker);
  const value = input.value - DEFAULT_MINIMUM_FEE;
  const tampered = signHonestly(
    withCorruptedProof(await unsignedPayment(devnet, attacker, [input], [{ to, value }])),
    attacker,
  );
  requireValidSignature(narrator, tampered);
  await requireRejected(narrator, devnet, tampered, "InvalidTxOutMembershipProof");

  const forgedAmount = parseTokenAmount("5000000");
  narrator.say(
    `Invalid proof: a forged output of ${formatTokenAmount(forgedAmount)} replaces a real output in its proof`,
  );
  const invented = await inventedInput(devnet, attacker, forgedAmount);
  const spending = await unsignedPayment(
    devnet,
    attacker,
    [invented],
    [{ to, value: forgedAmount - DEFAULT_MINIMUM_FEE }],
  );
  const tx = signHonestly(spending, attacker);
  expectThat(
    !devnet.store.containsTxOutPublicKey(invented.txOut.publicKey),
    `the ledger does not contain ${bytesToHex(invented.txOut.publicKey)}`,
  );
  requireValidSignature(narrator, tx);
  await requireRejected(narrator, devnet, tx, "InvalidTxOutMembershipProof");
}

/** Verifies the signature, to show that the node rejects the transaction only because of its membership proof. */
function requireValidSignature(narrator: Narrator, { prefix, signature }: Tx): void {
  verifyRingCt({ blockVersion: DEVNET_BLOCK_VERSION, prefix, signature });
  narrator.detail(
    "the ring signature, range proof and balance are valid; only the membership proof is wrong",
  );
}

/** Returns the error that prevents signing, or undefined if signing succeeds. */
function signingError(sign: () => Tx): TransactionError | undefined {
  try {
    sign();
    return undefined;
  } catch (error) {
    if (error instanceof TransactionError && error.cause instanceof TransactionError) return error.cause;
    throw error;
  }
}
