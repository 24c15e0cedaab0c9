import { txSignRequestFile, txSignResponseFile } from "@mobilecoin-ts/transaction/offline";
import { openHelperWallet } from "../world/open-wallet.ts";
import { LOOKALIKES, VIEW_LOOKALIKE } from "../world/parties.ts";
import { describeOptions, type Invoices, isGift } from "./invoices.ts";
import type { Session } from "./session.ts";

/** Pays from a view-only wallet by exchanging files with an offline signer. The payment may be discarded along the way. */
export async function payOffline(session: Session, invoices: Invoices): Promise<void> {
  const { wallet, world } = session;
  const { random } = world;
  const intent = random.once(2)
    ? invoices.create("lookalike", [random.pick([VIEW_LOOKALIKE, ...LOOKALIKES])])
    : invoices.pick();
  // Range proofs for large batches take too long.
  if (isGift(intent) || intent.terms.legs.length > 3) return;
  await using signer = await openHelperWallet(world, world.account);
  await session.attempt("exchanging key images", async () => {
    if (world.plan.features.has("spendsUnverified") && random.once(2)) return;
    const request = await wallet.keyImageRequest();
    if (request !== undefined) await wallet.acceptKeyImages(signer.fulfillSignerRequest(request));
  });
  const options = { ...invoices.optionsFor(intent), tombstoneDistance: 2n * world.plan.tombstoneDistance };
  const { value: payment } = await session.start(intent, `prepareUnsigned${describeOptions(options)}`, () =>
    wallet.prepareUnsigned(invoices.payeesOf(intent), options),
  );
  if (payment?.status.state !== "unsigned") return;
  const { value: request } = await session.attempt("signingRequest()", () => payment.signingRequest());
  if (request === undefined) return;
  const { txPrefix: prefix } = txSignRequestFile.parse(request);
  world.expose(session.parts.store, prefix);
  const { value: review } = await session.attempt("readSignerRequest", async () =>
    signer.readSignerRequest(request),
  );
  if (review?.kind !== "payment") return;
  world.history.summaries.push({ prefix, report: review.report });
  if (random.once(4)) await session.start(intent, "discard", () => wallet.discard(payment));
  if (random.once(4)) return;
  await world.sleepUpTo(3);
  const response = signer.fulfillSignerRequest(request);
  world.expose(session.parts.store, prefix, txSignResponseFile.parse(response).tx);
  const { value: signed } = await session.start(intent, "acceptSigned", () => wallet.acceptSigned(response));
  if (signed !== undefined) await session.complete(intent, "submit", () => wallet.submit(signed));
}
