import type { OpenWallet } from "@mobilecoin-ts/sdk";
import type { PageWallet } from "@mobilecoin-ts/sdk/worker";

/** A direct, worker or React Native wallet. */
export type ChatWallet = {
  readonly [Name in keyof OpenWallet & keyof PageWallet]: OpenWallet[Name] | PageWallet[Name];
};
