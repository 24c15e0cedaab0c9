import { z } from "zod";
import type { AssignedAddress, ServiceAccount } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  address,
  bool,
  decimal,
  described,
  model,
  nullable,
  object,
  plain,
  text,
} from "../../shared/values/results.ts";

/** The members of an account that both API versions have. */
export const accountFields = {
  name: described(text, about.accountName),
  keyDerivationVersion: described(decimal, about.keyDerivationVersion),
  mainAddress: described(address, "The account's default public address (subaddress 0), in Base58."),
  nextSubaddressIndex: described(
    decimal,
    "The index of the next address that is assigned without a `subaddress_index`.",
  ),
  firstBlockIndex: described(
    decimal,
    "The block at which the account's scan starts. Earlier payments are not found.",
  ),
  nextBlockIndex: described(
    decimal,
    "The next block to scan, which is also the block count that the balances apply to.",
  ),
  recoveryMode: described(bool, "Always false. It exists for full-service clients."),
  fogEnabled: described(bool, "Whether the account's addresses name a Fog service."),
  viewOnly: described(
    bool,
    "Whether the service lacks the spend key, so that payments need an offline signer or a hardware wallet.",
  ),
};

export const describeAccount = (account: ServiceAccount) => ({
  name: account.name,
  keyDerivationVersion: account.keyDerivationVersion,
  mainAddress: account.mainAddress,
  nextSubaddressIndex: account.nextSubaddressIndex,
  firstBlockIndex: account.firstBlockIndex,
  nextBlockIndex: account.nextBlockIndex,
  recoveryMode: false,
  fogEnabled: account.hasFog,
  viewOnly: account.kind === "viewOnly",
});

export const accountModel = model(
  "Account",
  {
    id: described(
      text,
      "The hex identifier to pass as `account_id`. It derives from the account's keys and Fog settings.",
    ),
    ...accountFields,
    managedByHardwareWallet: described(bool, "Whether a Ledger device signs the account's payments."),
    requireSpendSubaddress: described(bool, about.requireSpendSubaddress),
  },
  (account: ServiceAccount) => ({
    id: account.id,
    ...describeAccount(account),
    managedByHardwareWallet: account.isManagedByHardwareWallet,
    requireSpendSubaddress: account.requiresSpendSubaddress,
  }),
);

export const coverageModel = model(
  "Coverage",
  {
    kind: described(
      plain(z.enum(["allBlocks", "fromBlock", "fogOnly", "recovered"])),
      "The payments that the balance includes. `allBlocks`: all. `fromBlock`: all from `first_block_index` on. `fogOnly`: those to Fog addresses. `recovered`: those to Fog addresses, and all from `first_block_index` to `block_count` - 1.",
    ),
    firstBlockIndex: described(
      nullable(decimal),
      "The first block that was scanned in full, or null unless `kind` is `fromBlock` or `recovered`.",
    ),
    blockCount: described(
      nullable(decimal),
      "The block count at which the recovery scan ended, or null unless `kind` is `recovered`.",
    ),
    tracksAllAddresses: described(
      bool,
      "False if payments may be missed, because the account has no Fog, a Fog other than the one that the service trusts, or more subaddresses than the service can search.",
    ),
    hasMissingRecords: described(
      bool,
      "Whether Fog has lost or withheld a record, so that a payment may be missing. Call `recover_account` to find it.",
    ),
    droppedInvoiceCount: described(
      decimal,
      "The number of invoices that the service stopped watching early because the account was full, and has not rechecked.",
    ),
    recovery: described(
      nullable(
        object({
          scannedBlockCount: described(decimal, "The block count that the scan has reached."),
          targetBlockCount: described(decimal, "The block count at which the scan ends."),
        }),
      ),
      "The progress of the recovery scan, or null if none is running.",
    ),
  },
  ({ coverage, recovery, tracksAllAddresses, droppedInvoiceCount = 0 }: ServiceAccount) => ({
    kind: coverage.kind,
    firstBlockIndex: "firstBlock" in coverage ? coverage.firstBlock : undefined,
    blockCount: "blockCount" in coverage ? coverage.blockCount : undefined,
    tracksAllAddresses,
    hasMissingRecords: coverage.hasMissingRecords === true,
    droppedInvoiceCount,
    recovery,
  }),
);

export const addressModel = model(
  "Address",
  {
    publicAddressB58: described(address, about.payerAddress),
    accountId: described(text, about.addressAccountId),
    metadata: described(text, about.metadata),
    subaddressIndex: described(decimal, about.subaddressIndex),
  },
  ({ address, comment: metadata, ...rest }: AssignedAddress) => ({
    ...rest,
    publicAddressB58: address,
    metadata,
  }),
);
