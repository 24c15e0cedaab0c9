import { AccountKey, type FogInfo } from "@mobilecoin-ts/account";
import { DEVNET_TEST_PHRASE } from "../ledger/devnet-accounts.ts";

/** The number of Fog accounts that a local network funds. */
export const DEVNET_FOG_ACCOUNT_COUNT = 2;

/** The first account index of the test mnemonic that is used for Fog accounts. */
const FIRST_INDEX = 100;

/** Returns the name of a funded Fog account, such as `fog-0`. */
export function devnetFogAccountName(index: number): string {
  return `fog-${index}`;
}

/** Returns a Fog account derived from the test mnemonic. Its address points to the given Fog report server. */
export function devnetFogAccount(index: number, fog: FogInfo): AccountKey {
  return AccountKey.fromMnemonic(DEVNET_TEST_PHRASE, FIRST_INDEX + index, fog);
}
