/**
 * Reproduces the payments of release 0.2. The derivation is copied from that release, so changes to the SDK cannot
 * affect it.
 */
import { hkdfSync } from "node:crypto";
import { shortAddressHash } from "@mobilecoin-ts/account";
import { concat, utf8 } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import {
  EmptyMemoBuilder,
  inputCredentials,
  RING_SIZE,
  RthMemoBuilder,
  reservedSubaddresses,
  TransactionBuilder,
} from "@mobilecoin-ts/transaction";
import { describeIntent, sumOf } from "../oracle/intent.ts";
import { type Leg, readLedger } from "../oracle/read-ledger.ts";
import { FOG_RESOLVER } from "../world/fog-resolver.ts";
import { ACCOUNT, MAIN, SAVINGS_INDEX } from "../world/parties.ts";
import type { World } from "../world/world.ts";
import { type Invoices, isGift } from "./invoices.ts";

const FEE = 100n;

export function oldChangeKey(key: string): Scalar {
  return derive(utf8(`change ${key}`));
}

export function oldLegKey(
  key: string,
  { holder: { address }, value, tokenId }: Leg,
  position: number,
): Scalar {
  const terms = utf8(` ${position} ${value} ${tokenId} ${key}`);
  return derive(concat(utf8("output"), address.viewPublicKey, address.spendPublicKey, terms));
}

function derive(info: Uint8Array): Scalar {
  const wide = hkdfSync(
    "sha512",
    ACCOUNT.viewPrivateKey.toBytes(),
    "mobilecoin-ts payment made once",
    info,
    64,
  );
  return Scalar.fromBytesWide(new Uint8Array(wide));
}

/**
 * Appends a block that contains an invoice payment made by release 0.2, if the run's plan includes such a payment.
 * This simulates an old wallet whose store has been lost. The block is visible on every server.
 */
export async function payWithOldRelease(world: World, invoices: Invoices): Promise<void> {
  const intent = invoices.pick();
  if (!world.plan.features.has("oldRelease") || isGift(intent)) return;
  const { ledger, account, random, plan } = world;
  const { legs } = intent.terms;
  const { tokenId } = legs[0]!;
  const coin = readLedger(ledger.blocks).coins.find((one) => one.holder === MAIN && one.tokenId === tokenId)!;
  const senderCredential = {
    addressHash: shortAddressHash(account.defaultSubaddress),
    subaddressSpendPrivateKey: account.subaddressSpendPrivateKey(0n),
  };
  // Known limitation: a later request may specify only some of a batch's payees. Without a memo, the ledger does not
  // show that the batch had additional payees.
  const hasSubset = invoices.keyed.some(
    ({ key, terms }) => key === intent.key && terms.legs.length < legs.length,
  );
  const builder = new TransactionBuilder({
    blockVersion: ledger.blockVersion,
    fee: { value: FEE, tokenId },
    memoBuilder:
      random.once(3) && !hasSubset
        ? new EmptyMemoBuilder()
        : new RthMemoBuilder({ senderCredential, destinationMemo: true }),
    fogResolver: FOG_RESOLVER,
    random: world.bytes,
  });
  const ring = ledger.provenTxOuts([
    coin.globalIndex,
    ...Array.from({ length: RING_SIZE - 1 }, (_, i) => BigInt(i)),
  ]);
  builder.addInput(
    inputCredentials({
      ring: ring.map(({ txOut }) => txOut),
      proofs: ring.map(({ proof }) => proof),
      realIndex: 0,
      onetimeKeyDeriveData: { kind: "subaddressIndex", index: 0n },
      opening: { viewPrivateKey: account.viewPrivateKey },
    }),
  );
  for (const [position, leg] of legs.entries()) {
    const txPrivateKey = oldLegKey(intent.key, leg, position);
    builder.addOutput({ value: leg.value, tokenId }, world.addressOf(leg.holder), { txPrivateKey });
  }
  const changeTo = plan.features.has("payOptions") && random.once(3) ? { changeIndex: SAVINGS_INDEX } : {};
  const change = { value: coin.value - sumOf(legs, tokenId) - FEE, tokenId };
  const reserved = reservedSubaddresses(account, changeTo);
  // Release 0.2 addressed the hints of all change to the default address.
  builder.addChangeOutput(
    change,
    { ...reserved, standardChangeSubaddress: reserved.changeSubaddress },
    {
      txPrivateKey: oldChangeKey(intent.key),
    },
  );
  builder.setTombstoneBlock(ledger.blockCount + 1n);
  world.history.requests.push({ store: "release 0.2", intent });
  world.log("release 0.2", `pay ${describeIntent(intent)}`);
  ledger.submit(await world.createSigner(account).sign(builder.buildUnsigned()));
  world.closeBlock();
  world.settledBlockCount = ledger.blocks.length;
}
