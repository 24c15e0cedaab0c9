/** Customers who pay the exchange from their own wallets. */
import {
  AccountKey,
  encodePrintable,
  mnemonicFromEntropy,
  type PublicAddress,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { Point } from "@mobilecoin-ts/curve";
import {
  type Amount,
  blockVersion,
  createSenderMemo,
  createTxOut,
  fakeFogHint,
  formatMemo,
  type TxOut,
} from "@mobilecoin-ts/transaction";
import { z } from "zod";
import type { FuzzRandom } from "../../fuzz/random.ts";
import { anything } from "../world/api-client.ts";
import { addressOf, b58, HOT, OUTSIDE, UNIT } from "../world/parties.ts";
import type { Location } from "../world/records.ts";
import { NotYet, type World } from "../world/world.ts";

/** The kind of memo on a deposit. `forgedChange` is a change memo, which any payer can write. */
export type MemoStyle = "sender" | "none" | "forgedChange";

const SENDER = {
  addressHash: shortAddressHash(addressOf(OUTSIDE, 0)),
  subaddressSpendPrivateKey: OUTSIDE.key.subaddressSpendPrivateKey(0n),
};

export const giftStatus = z
  .object({ gift_code_status: z.string() })
  .transform((gift) => gift.gift_code_status);

export function outputTo(
  recipient: PublicAddress,
  amount: Amount,
  style: MemoStyle = "sender",
  eFogHint = fakeFogHint(),
): TxOut {
  const memo = ({ txPublicKey }: { readonly txPublicKey: Uint8Array }) => {
    if (style === "none") return formatMemo({ kind: "unused" });
    if (style === "sender") {
      const viewKey = Point.decode(recipient.viewPublicKey);
      return createSenderMemo({ kind: "authenticatedSender" }, SENDER, viewKey, txPublicKey);
    }
    const outlay = { recipientCount: 1, fee: 100n, totalOutlay: UNIT };
    return formatMemo({ kind: "destination", recipientHash: SENDER.addressHash, ...outlay });
  };
  return createTxOut({ blockVersion: blockVersion(4), amount, recipient, eFogHint, memo }).txOut;
}

export function deposit(
  world: World,
  { party, subaddress }: Location,
  amount: Amount,
  style?: MemoStyle,
): void {
  const address = world.address(party, subaddress);
  world.network.receive([outputTo(address, amount, style, world.network.hintFor(address))]);
}

/**
 * Simulates a customer who deposits with a gift code. The exchange claims the gift through the v1 API and sends the
 * funds to the customer's deposit address.
 */
export async function depositGift(world: World, random: FuzzRandom, customer: number): Promise<void> {
  const { api, network, records } = world;
  const bytes = random.bytes(32);
  const key = AccountKey.fromMnemonic(mnemonicFromEntropy(bytes));
  const output = outputTo(key.defaultSubaddress, {
    value: BigInt(50 + random.below(50)) * UNIT,
    tokenId: 0n,
  });
  records.gifts.push({ key, claimant: customer });
  network.receive([output]);
  const payload = {
    entropy: { kind: "bip39Entropy", bytes },
    txOutPublicKey: output.publicKey,
    memo: "",
  } as const;
  const gift = { gift_code_b58: encodePrintable({ kind: "transferPayload", payload }) };
  const claim = {
    ...gift,
    account_id: world.accountIds.get(HOT),
    address: b58(world.address(HOT, customer)),
  };
  await world.until(`the gift of customer ${customer}`, async () => {
    const status = await api.rpc("v1", "check_gift_code_status", gift, giftStatus);
    if (status === "GiftCodeClaimed") return true;
    if (status === "GiftCodeAvailable") await api.rpc("v1", "claim_gift_code", claim, anything);
    return new NotYet(status);
  });
  world.count("giftsClaimed");
}
