import type { AccountKey } from "@mobilecoin-ts/account";
import { MAX_TOMBSTONE_BLOCK } from "../../builder/fog-resolver.ts";
import { reservedSubaddresses } from "../../builder/reserved-subaddresses.ts";
import { type OwnedOutput, TestWorld } from "../../builder/testing-world.ts";
import { TransactionBuilder } from "../../builder/transaction-builder.ts";
import { commit } from "../../proofs/pedersen.ts";
import { type InputRules, type RevealedTxOut, revealAmount } from "../../tx/input-rules.ts";
import { LocalRingSigner } from "../../tx/ring-signer.ts";
import type { Tx } from "../../tx/tx.ts";
import type { Amount } from "../../tx-out/amount.ts";
import { type BlockVersion, blockVersion } from "../../tx-out/block-version.ts";
import { DEFAULT_MINIMUM_FEE } from "../../tx-out/constants.ts";
import { SignedContingentInputBuilder } from "../sci-builder.ts";
import { type SignedContingentInput, withMembershipProofs } from "../signed-contingent-input.ts";

export const V3 = blockVersion(3);

export const MOB = 0n;

export const USD = 1n;

export const FEE = { value: DEFAULT_MINIMUM_FEE, tokenId: MOB };

export const mob = (value: bigint): Amount => ({ value, tokenId: MOB });

export const usd = (value: bigint): Amount => ({ value, tokenId: USD });

/** A test fixture in which Alice offers US dollars for MOB and Bob fills the offer. */
export class Market {
  readonly world: TestWorld;
  readonly alice: AccountKey;
  readonly bob: AccountKey;
  readonly dollars: OwnedOutput;

  constructor(version: BlockVersion = V3) {
    this.world = new TestWorld(version, "market");
    this.alice = this.world.account();
    this.bob = this.world.account();
    this.dollars = this.world.fund(this.alice, usd(1_000n));
  }

  offer(version = this.world.blockVersion): SignedContingentInputBuilder {
    return new SignedContingentInputBuilder({
      blockVersion: version,
      credentials: this.world.credentials(this.dollars),
      random: this.world.random,
    });
  }

  sign(builder: SignedContingentInputBuilder): SignedContingentInput {
    return builder.build(new LocalRingSigner(this.alice));
  }

  /** Returns an all-or-nothing offer of 1000 dollars for 5000 units of MOB. */
  wholeOffer(): SignedContingentInput {
    const builder = this.offer();
    builder.addRequiredOutput(mob(5_000n), this.alice.defaultSubaddress);
    return this.sign(builder);
  }

  /** Returns an offer of up to 1000 dollars for `price` units of MOB, with a minimum fill of `minimumFill` dollars. */
  partialOffer(minimumFill = 0n, price = 5_000n): SignedContingentInput {
    const builder = this.offer();
    builder.addPartialFillOutput(mob(price), this.alice.defaultSubaddress);
    builder.addPartialFillChange(usd(1_000n), reservedSubaddresses(this.alice));
    builder.setMinPartialFillValue(minimumFill);
    return this.sign(builder);
  }

  withProofs(sci: SignedContingentInput): SignedContingentInput {
    return withMembershipProofs(sci, this.world.proofsOf(sci.txOutGlobalIndices));
  }

  /** Builds Bob's transaction from his MOB input. The `take` callback fills an offer. */
  fill(
    mobSpent: bigint,
    take: (builder: TransactionBuilder) => void,
  ): { tx: Tx; builder: TransactionBuilder } {
    const { blockVersion, random } = this.world;
    const builder = new TransactionBuilder({ blockVersion, fee: FEE, random });
    const input = this.world.fund(this.bob, mob(1_000_000_000n));
    builder.addInput(this.world.credentials(input));
    take(builder);
    builder.addChangeOutput(mob(1_000_000_000n - FEE.value - mobSpent), reservedSubaddresses(this.bob));
    if (builder.tombstoneBlock === MAX_TOMBSTONE_BLOCK) builder.setTombstoneBlock(150n);
    return { tx: builder.build(new LocalRingSigner(this.bob)), builder };
  }
}

export function withRules(sci: SignedContingentInput, change: Partial<InputRules>): SignedContingentInput {
  return { ...sci, txIn: { ...sci.txIn, inputRules: { ...sci.txIn.inputRules!, ...change } } };
}

export const code = (name: string) => [`sci: ${name}`];

/** Returns a copy of a revealed output with a different value and the same secrets. */
export function remasked(output: RevealedTxOut, value: bigint): RevealedTxOut {
  const whole = revealAmount(output);
  const { maskedAmount } = output.txOut;
  return {
    ...output,
    txOut: {
      ...output.txOut,
      maskedAmount: {
        ...maskedAmount!,
        commitment: commit(value, whole.blinding, whole.tokenId).encode(),
        maskedValue: maskedAmount!.maskedValue ^ whole.value ^ value,
      },
    },
  };
}
