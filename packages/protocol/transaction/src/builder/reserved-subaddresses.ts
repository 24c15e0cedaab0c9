import {
  CHANGE_SUBADDRESS,
  DEFAULT_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import type { ReservedSubaddresses } from "../memos/memo-builders/memo-builder.ts";

export interface ReservedSubaddressOptions {
  /**
   * The subaddress index for change. Defaults to 2^64-2. Wallets that scan only the default will miss change sent to
   * any other index.
   */
  readonly changeIndex?: bigint;
  /** The subaddress index for funding gift codes. Defaults to 2^64-3. */
  readonly giftCodeIndex?: bigint;
}

/** A source of an account's addresses: an `AccountKey`, or the `ViewAccountKey` of an account that does not use Fog. */
export interface AddressSource {
  subaddress(index: bigint): PublicAddress;
}

/**
 * Returns the addresses that an account uses to pay itself (02 section 2.18). The primary address is subaddress 0, and
 * identifies the account's Fog service.
 *
 * @throws AccountError `IndexOutOfRange` if an index is not a u64.
 */
export function reservedSubaddresses(
  account: AddressSource,
  options: ReservedSubaddressOptions = {},
): ReservedSubaddresses {
  const { changeIndex } = options;
  const standardChangeSubaddress = account.subaddress(CHANGE_SUBADDRESS);
  return {
    primaryAddress: account.subaddress(DEFAULT_SUBADDRESS),
    changeSubaddress: changeIndex === undefined ? standardChangeSubaddress : account.subaddress(changeIndex),
    standardChangeSubaddress,
    giftCodeSubaddress: account.subaddress(options.giftCodeIndex ?? GIFT_CODE_SUBADDRESS),
  };
}
