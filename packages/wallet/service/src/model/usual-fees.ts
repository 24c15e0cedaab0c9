import { DEFAULT_MINIMUM_FEE } from "@mobilecoin-ts/transaction";

/** The minimum fees of MOB and eUSD on the public networks. full-service assumes the same ones while it is offline. */
export const USUAL_FEES: ReadonlyMap<bigint, bigint> = new Map([
  [0n, DEFAULT_MINIMUM_FEE],
  [1n, 2_560n],
]);
