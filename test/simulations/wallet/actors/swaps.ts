import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { OfferOptions, SwapOffer } from "@mobilecoin-ts/sdk";
import { type Amount, sciKeyImage, signedContingentInputCodec } from "@mobilecoin-ts/transaction";
import { REPEATED_ENTROPY } from "../world/fixtures.ts";
import { MAIN, PARTNER } from "../world/parties.ts";
import type { Cast } from "./cast.ts";

/**
 * The price of an offer: the amount requested divided by the amount offered. It is a whole number, so the model does
 * not need to round partial fills.
 */
const PRICE = 2n;
const SIZE = 4_000n;
const MIN_FILL = 1_000n;

/**
 * Simulates an offer from the partner. The account's programs race to accept it, and the partner may cancel it in the
 * meantime.
 */
export async function acceptOffer(cast: Cast): Promise<void> {
  const { world } = cast;
  // Reusing a private key makes the offer impossible to accept, because it then requires an output whose public key is
  // already in the ledger.
  const isImpossible = world.random.once(3);
  const payTo = world.addressOf(world.random.pick([MAIN, MAIN, PARTNER]));
  const options = isImpossible
    ? { payTo, tombstoneDistance: 2n * world.plan.tombstoneDistance }
    : offerOptions(cast);
  const random = (length: number) =>
    isImpossible && length === 64 ? REPEATED_ENTROPY.slice() : world.bytes(length);
  const label = `swaps.offer${isImpossible ? " that requires an existing output" : ""}`;
  const offer = await cast.asPartner(label, (wallet) => wallet.swaps.offer(...tradeOf(SIZE, 1n), options), {
    random,
  });
  if (offer === undefined) return;
  const accept = () => {
    const fill = fillOf(cast, options);
    const [gets, pays] = tradeOf(fill.fill ?? SIZE, 1n);
    const terms = { kind: "swap", keyImage: keyImageOf(offer), gets, pays } as const;
    return cast
      .pickSigner()
      .run((session) =>
        session.complete({ key: cast.uniqueKey("accept"), terms }, `swaps.accept ${gets.value}`, () =>
          session.wallet.swaps.accept(offer.bytes, fill),
        ),
      );
  };
  await cast.race([
    accept,
    accept,
    () => cast.asPartner("swaps.cancel", (wallet) => wallet.swaps.cancel(offer)),
  ]);
}

/**
 * Simulates an offer from the account. The partner may accept it, and the account's programs may try to cancel it in
 * the meantime.
 */
export async function makeOffer(cast: Cast): Promise<void> {
  const [gives, wants] = tradeOf(SIZE, 0n);
  const options = offerOptions(cast);
  const offer = await cast.pickSpender().run(async (session) => {
    session.log("swaps.offer");
    const { value } = await session.attempt("swaps.offer", () =>
      session.wallet.swaps.offer(gives, wants, options),
    );
    if (value === undefined) return undefined;
    session.request({
      key: cast.uniqueKey("offer"),
      terms: { kind: "offer", keyImage: keyImageOf(value), gives, wants },
    });
    return value;
  });
  if (offer === undefined) return;
  const cancel = () => {
    const terms = { kind: "collect", keyImage: keyImageOf(offer) } as const;
    return cast
      .pickSigner()
      .run((session) =>
        session.complete({ key: cast.uniqueKey("cancel"), terms }, "swaps.cancel", () =>
          session.wallet.swaps.cancel(offer),
        ),
      );
  };
  const accept = () =>
    cast.asPartner("swaps.accept", (wallet) => wallet.swaps.accept(offer, fillOf(cast, options)));
  await cast.race([accept, cancel]);
}

/** Returns the amount that the maker offers and the amount that the maker requests in return. */
function tradeOf(value: bigint, tokenId: bigint): [Amount, Amount] {
  return [
    { value, tokenId },
    { value: value * PRICE, tokenId: 1n - tokenId },
  ];
}

function offerOptions({ world }: Cast): OfferOptions {
  const tombstoneDistance = 2n * world.plan.tombstoneDistance;
  return { tombstoneDistance, ...(world.random.once(2) ? { partial: { minFill: MIN_FILL } } : {}) };
}

function fillOf({ world }: Cast, { partial }: OfferOptions): { readonly fill?: bigint } {
  return partial === undefined || world.random.once(3)
    ? {}
    : { fill: world.random.pick([MIN_FILL, 2n * MIN_FILL]) };
}

function keyImageOf({ bytes }: SwapOffer): string {
  return bytesToHex(sciKeyImage(signedContingentInputCodec.decode(bytes)));
}
