import { readPrintable } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { Gift } from "@mobilecoin-ts/sdk";
import { keyImageOf } from "@mobilecoin-ts/transaction";
import type { Intent, TransferIntent } from "../oracle/intent.ts";
import { GIFT } from "../world/parties.ts";
import type { Cast } from "./cast.ts";
import type { Outcome, Session } from "./session.ts";

export async function createGift(session: Session, intent: TransferIntent): Promise<Outcome<Gift>> {
  const { value, tokenId } = intent.terms.legs[0]!;
  const options = { tokenId, idempotencyKey: intent.key, note: session.world.random.pick(["", "a note"]) };
  const outcome = await session.attemptFor(intent, "gifts.create", () =>
    session.wallet.gifts.create(value, options),
  );
  if (outcome.value !== undefined) session.recordPaid(intent, outcome.value.createdIn);
  return outcome;
}

/**
 * Simulates a gift from the account or its partner. The partner and the account's programs then race to claim or cancel
 * it.
 */
export async function exchangeGift(cast: Cast): Promise<void> {
  const { world, invoices } = cast;
  const isOwn = !world.random.once(3);
  const gift = isOwn
    ? (await cast.pickSpender().run((session) => createGift(session, invoices.create("gift", [GIFT]))))?.value
    : await cast.asPartner("gifts.create", (wallet) => wallet.gifts.create(777n));
  if (gift === undefined) return;
  const { code } = gift;
  const take = (method: "claim" | "cancel") => () =>
    cast
      .pickSpender()
      .run((session) =>
        session.complete(collecting(code, cast.uniqueKey(method)), `gifts.${method}`, () =>
          session.wallet.gifts[method](code),
        ),
      );
  const byPartner = (method: "claim" | "cancel") => () =>
    cast.asPartner(`gifts.${method}`, (wallet) => wallet.gifts[method](code));
  await cast.race(
    isOwn
      ? [take("cancel"), take("claim"), byPartner("claim")]
      : [take("claim"), take("claim"), byPartner("cancel")],
  );
}

function collecting(code: string, key: string): Intent {
  const content = readPrintable(code);
  if (content.kind !== "txOutGiftCode") throw new Error(`expected a gift code, got ${content.kind}`);
  const keyImage = bytesToHex(keyImageOf(content.giftCode.onetimePrivateKey));
  return { key, terms: { kind: "collect", keyImage } };
}
