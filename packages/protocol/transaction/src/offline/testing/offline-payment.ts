import { reservedSubaddresses } from "../../builder/reserved-subaddresses.ts";
import { TestWorld } from "../../builder/testing-world.ts";
import { TransactionBuilder } from "../../builder/transaction-builder.ts";
import type { UnsignedTx } from "../../builder/unsigned-tx.ts";
import { SignedContingentInputBuilder } from "../../swaps/sci-builder.ts";
import { withMembershipProofs } from "../../swaps/signed-contingent-input.ts";
import { LocalRingSigner } from "../../tx/ring-signer.ts";
import { type BlockVersion, blockVersion } from "../../tx-out/block-version.ts";
import { DEFAULT_MINIMUM_FEE } from "../../tx-out/constants.ts";
import { createSignerSecrets, signerAccount } from "../offline-signer.ts";

export const V3 = blockVersion(3);

export const FEE = { value: DEFAULT_MINIMUM_FEE, tokenId: 0n };

export const ID = new Uint8Array(32).fill(0xab);

export const code = (name: string) => [`offlineSigner: ${name}`];

/** Builds an unsigned payment for an account whose keys are offline. */
export function payment(version: BlockVersion = V3, seed = "offline") {
  const world = new TestWorld(version, seed);
  const secrets = createSignerSecrets(world.random);
  const account = signerAccount(secrets);
  const builder = new TransactionBuilder({ blockVersion: version, fee: FEE, random: world.random });
  for (const value of [1_000_000_000n, 2_000_000_000n]) {
    builder.addInput(world.credentials(world.fund(account, { value, tokenId: 0n }, 7n)));
  }
  builder.addOutput({ value: 2_000_000_000n, tokenId: 0n }, world.account().defaultSubaddress);
  builder.addChangeOutput(
    { value: 600_000_000n, tokenId: 0n },
    reservedSubaddresses(account.viewAccountKey()),
  );
  builder.setTombstoneBlock(150n);
  return { world, secrets, account, unsigned: builder.buildUnsigned() };
}

/** Returns the payment with a presigned swap offer added. */
export function withOffer(): UnsignedTx {
  const { world, account, unsigned } = payment();
  const offer = new SignedContingentInputBuilder({
    blockVersion: V3,
    credentials: world.credentials(world.fund(account, { value: 1n, tokenId: 0n })),
  });
  offer.addPartialFillChange({ value: 1n, tokenId: 0n }, reservedSubaddresses(account));
  const sci = offer.build(new LocalRingSigner(account));
  const builder = new TransactionBuilder({ blockVersion: V3, fee: FEE });
  builder.addPresignedPartialFillInput(withMembershipProofs(sci, world.proofsOf(sci.txOutGlobalIndices)), {
    value: 1n,
    tokenId: 0n,
  });
  const added = builder.buildUnsigned();
  return {
    ...unsigned,
    txPrefix: { ...unsigned.txPrefix, inputs: [...unsigned.txPrefix.inputs, ...added.txPrefix.inputs] },
    rings: [...unsigned.rings, ...added.rings],
    txOutUnblindingData: [...unsigned.txOutUnblindingData, ...added.txOutUnblindingData],
  };
}
