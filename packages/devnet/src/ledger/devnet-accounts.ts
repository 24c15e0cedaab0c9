import { AccountKey } from "@mobilecoin-ts/account";
import { hexToBytes } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";

/**
 * The mnemonic from which all funded devnet accounts are derived. It is public, so anyone can take funds sent to these
 * accounts on any other network.
 */
export const DEVNET_TEST_PHRASE =
  "abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon " +
  "abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon abandon art";

/**
 * The fee recipient's view private key. It is the same key that the reference implementation publishes in its tests.
 * The devnet cannot spend the fees.
 */
export const DEVNET_FEE_VIEW_KEY = Scalar.fromBytes(
  hexToBytes("159863fb8c02329a02abbc3ca3f3ccc3f14ecc55ca34faf2d7f7af3b79b96f08"),
);

/** The number of accounts that the origin block of a local network funds. */
export const DEVNET_ACCOUNT_COUNT = 4;

/** Returns the name of a funded account, such as `devnet-0`. */
export function devnetAccountName(index: number): string {
  return `devnet-${index}`;
}

/** Returns the funded account at a SLIP-10 account index of the test mnemonic. */
export function devnetAccount(index: number): AccountKey {
  return AccountKey.fromMnemonic(DEVNET_TEST_PHRASE, index);
}
