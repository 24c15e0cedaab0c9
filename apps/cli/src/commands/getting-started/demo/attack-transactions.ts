import { DEFAULT_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { systemRandom } from "@mobilecoin-ts/curve";
import type { Devnet } from "@mobilecoin-ts/devnet";
import { chooseMixins } from "@mobilecoin-ts/sdk";
import {
  blockVersion,
  commit,
  createTxOut,
  DEFAULT_MINIMUM_FEE,
  fakeFogHint,
  inputCredentials,
  LocalRingSigner,
  MOB_TOKEN_ID,
  proveRange,
  ringSigningMessage,
  signRings,
  signUnsignedTx,
  TransactionBuilder,
  type Tx,
  type TxOut,
  type TxOutMembershipProof,
  txOutMerkleLeaf,
  type UnsignedTx,
} from "@mobilecoin-ts/transaction";
import type { Actor } from "./cast.ts";
import { expectThat } from "./narrator.ts";

/** An output that a transaction claims to spend, whether real or forged. */
interface ClaimedInput {
  readonly txOut: TxOut;
  readonly proof: TxOutMembershipProof;
  readonly globalIndex: bigint;
}

interface OwnedInput extends ClaimedInput {
  readonly value: bigint;
}

/** Returns the first `count` unspent outputs of an account, with their proofs. */
export async function unspentInputs(
  devnet: Devnet,
  { wallet }: Pick<Actor, "wallet">,
  count: number,
): Promise<OwnedInput[]> {
  const outputs = (await wallet.sync()).unspent.slice(0, count);
  const proven = await devnet.ledger.provenTxOuts(outputs.map(({ globalIndex }) => globalIndex));
  return proven.map(({ txOut, proof, index }, i) => ({
    txOut,
    proof,
    globalIndex: index,
    value: outputs[i]!.amount.value,
  }));
}

/** Returns the first unspent output of an account, with its proof. */
export async function unspentInput(devnet: Devnet, attacker: Actor): Promise<OwnedInput> {
  const [input] = await unspentInputs(devnet, attacker, 1);
  expectThat(input !== undefined, "the attacker has an output to spend");
  return input;
}

/**
 * Forges an output of any amount. Its membership proof is copied from a real output, with the forged output as the
 * leaf.
 */
export async function inventedInput(devnet: Devnet, attacker: Actor, value: bigint): Promise<ClaimedInput> {
  const { blockVersion: version } = await devnet.ledger.networkState();
  const { txOut } = createTxOut({
    blockVersion: blockVersion(version),
    amount: { value, tokenId: MOB_TOKEN_ID },
    recipient: attacker.wallet.address,
    eFogHint: fakeFogHint(),
  });
  const { proof, globalIndex } = await unspentInput(devnet, attacker);
  const [leaf, ...siblings] = proof.elements;
  expectThat(leaf !== undefined, "a proof starts with its leaf");
  const forged = { ...proof, elements: [{ ...leaf, hash: txOutMerkleLeaf(txOut) }, ...siblings] };
  return { txOut, proof: forged, globalIndex };
}

/** Builds an unsigned transaction without checking that it balances. */
export async function unsignedPayment(
  devnet: Devnet,
  attacker: Pick<Actor, "account">,
  inputs: readonly ClaimedInput[],
  outputs: readonly { readonly to: PublicAddress; readonly value: bigint }[],
): Promise<UnsignedTx> {
  const { blockCount, txOutCount, blockVersion: version } = await devnet.ledger.networkState();
  const real = inputs.map(({ globalIndex }) => globalIndex);
  const mixins = chooseMixins(real, txOutCount, systemRandom);
  const builder = new TransactionBuilder({
    blockVersion: blockVersion(version),
    fee: { value: DEFAULT_MINIMUM_FEE, tokenId: MOB_TOKEN_ID },
  });
  for (const [i, input] of inputs.entries()) {
    const ring = [input, ...(await devnet.ledger.provenTxOuts(mixins[i] ?? []))];
    builder.addInput(
      inputCredentials({
        ring: ring.map(({ txOut }) => txOut),
        proofs: ring.map(({ proof }) => proof),
        realIndex: 0,
        onetimeKeyDeriveData: { kind: "subaddressIndex", index: DEFAULT_SUBADDRESS },
        opening: { viewPrivateKey: attacker.account.viewPrivateKey },
      }),
    );
  }
  for (const { to, value } of outputs) builder.addOutput({ value, tokenId: MOB_TOKEN_ID }, to);
  builder.setTombstoneBlock(blockCount + 50n);
  return builder.buildUnsigned();
}

/** Signs a transaction as an honest wallet would. Throws if the transaction does not balance. */
export function signHonestly(unsigned: UnsignedTx, { account }: Pick<Actor, "account">): Tx {
  return signUnsignedTx(unsigned, { signer: new LocalRingSigner(account) });
}

/**
 * Signs a single-input transaction without checking that it balances. The range proof, ring signature and blinding
 * factors are all valid, so a node can detect the forgery only by checking that inputs equal outputs plus the fee.
 */
export function signUnbalanced(unsigned: UnsignedTx, { account }: Actor): Tx {
  const { txPrefix, rings, txOutUnblindingData } = unsigned;
  const [ring] = rings;
  expectThat(ring?.kind === "signable" && rings.length === 1, "the forged transaction has one input");
  const outputs = txOutUnblindingData.map(({ unmaskedAmount }) => unmaskedAmount);
  const [first, ...others] = outputs.map(({ blinding }) => blinding);
  expectThat(first !== undefined, "the forged transaction has outputs");
  const blinding = others.reduce((sum, one) => sum.add(one), first);
  const { value } = ring.ring.inputSecret.amount;
  const { proof } = proveRange(
    [value, ...outputs.map((output) => output.value)],
    [blinding, ...outputs.map((output) => output.blinding)],
    MOB_TOKEN_ID,
  );
  const parts = {
    pseudoOutputCommitments: [commit(value, blinding, MOB_TOKEN_ID).encode()],
    rangeProofBytes: new Uint8Array(0),
    rangeProofs: [proof],
  };
  const signature = signRings(
    {
      ...parts,
      ringSigningMessage: ringSigningMessage(blockVersion(unsigned.blockVersion), txPrefix, parts),
      pseudoOutputBlindings: [blinding],
      pseudoOutputTokenIds: [MOB_TOKEN_ID],
      outputTokenIds: outputs.map(({ tokenId }) => tokenId),
    },
    rings,
    new LocalRingSigner(account),
  );
  return { prefix: txPrefix, signature, feeMapDigest: new Uint8Array(0) };
}

/** Returns a copy of an unsigned transaction with one bit flipped in the last sibling of its first membership proof. */
export function withCorruptedProof(unsigned: UnsignedTx): UnsignedTx {
  const { txPrefix } = unsigned;
  const [input, ...otherInputs] = txPrefix.inputs;
  const [proof, ...otherProofs] = input?.proofs ?? [];
  const element = proof?.elements.at(-1);
  expectThat(
    input !== undefined && proof !== undefined && element !== undefined,
    "there is a proof to corrupt",
  );
  const hash = Uint8Array.from(element.hash);
  hash[0] = hash[0]! ^ 1;
  const tampered = { ...proof, elements: [...proof.elements.slice(0, -1), { ...element, hash }] };
  const inputs = [{ ...input, proofs: [tampered, ...otherProofs] }, ...otherInputs];
  return { ...unsigned, txPrefix: { ...txPrefix, inputs } };
}

/** Returns a copy of a signed transaction whose first output has the same keys but a different amount. */
export function withOtherAmount(tx: Tx, other: Tx): Tx {
  const [output, ...others] = tx.prefix.outputs;
  const [larger] = other.prefix.outputs;
  expectThat(output !== undefined && larger !== undefined, "there is an output to replace");
  const outputs = [{ ...output, maskedAmount: larger.maskedAmount }, ...others];
  return { ...tx, prefix: { ...tx.prefix, outputs } };
}
