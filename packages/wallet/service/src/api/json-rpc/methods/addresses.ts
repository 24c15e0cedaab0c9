import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { z } from "zod";
import { requirePayable } from "../../../engine/accounts/admission.ts";
import type { AssignedAddress, WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  bool,
  decimal,
  described,
  formatAddress,
  hex,
  model,
  nullable,
  text,
} from "../../shared/values/results.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { accountModel, addressModel } from "../models/account.ts";
import { balancesModel } from "../models/amounts.ts";
import { blockHeights } from "../models/network-status.ts";
import { known } from "../values/known.ts";
import * as take from "../values/parameters.ts";
import { findAssigned } from "./find-assigned.ts";
import { listAddresses } from "./paginate.ts";
import { findForStatus } from "./settled.ts";
import { WHOLE_OBJECTS } from "./whole-requests.ts";

/** Returns an assigned address for a payer. @throws WalletServiceError `AddressNotFound`, `InvalidArgument` */
export async function readPayable(
  engine: WalletEngine,
  accountId: string,
  index: bigint,
): Promise<AssignedAddress> {
  requirePayable(engine.account(accountId), index);
  return engine.reads.address(accountId, index);
}

const detailsModel = model(
  "PublicAddress",
  {
    viewPublicKey: described(hex, about.viewPublicKey),
    spendPublicKey: described(hex, about.spendPublicKey),
    fogReportUrl: described(nullable(text), "The Fog report server, or null for an address without Fog."),
    fogAuthoritySig: described(
      nullable(hex),
      "The owner's signature of the Fog authority's key in hex, or null for an address without Fog.",
    ),
  },
  ({ viewPublicKey, spendPublicKey, fogReportUrl, fogAuthoritySig }: PublicAddress) => ({
    ...{ viewPublicKey, spendPublicKey },
    fogReportUrl: fogReportUrl === "" ? undefined : fogReportUrl,
    fogAuthoritySig: fogReportUrl === "" ? undefined : fogAuthoritySig,
  }),
);

/** Defines the methods that assign an address and read it by index, for an API version's address format. */
export const defineAssignmentMethods = (format: typeof addressModel) => [
  method("assign_address_for_account", "build", {
    accepts: [
      ...WHOLE_OBJECTS,
      { markers: [["public_address_b58", "subaddress_index"]], schemas: [addressModel.schema] },
    ],
    summary:
      "Assigns the next subaddress of an account, or the one at subaddress_index, which makes the call repeatable.",
    details: [
      "Named indices run from 2 to 9,999,999. An account's first assignment selects named or sequential indices, and the other kind is then rejected.",
      "A payment to an address that is not assigned is `orphaned` until you assign that address. After such a payment or a restore, a call without `subaddress_index` is rejected until you call `set_next_subaddress_index`. Any sender can create an orphaned output, so name the indices if assignments must never wait for an operator.",
      "After an import without `next_subaddress_index` or of a view-only account, and after each start of the service, a call without `subaddress_index` waits up to ten seconds for the account's scan, and then fails with `NotSynced`. A service that trusts Fog also queries Fog for the next address.",
      "A service that trusts Fog (`--no-verify-blocks`) allows 10,000 assigned and monitored subaddresses in an account with a spend key. Those of a removed monitor count until the account is removed.",
    ],
    differences: [
      "full-service assigns the next address even if the account has orphaned outputs or is still scanning. To recover orphaned outputs, call `set_next_subaddress_index` instead of assigning addresses one by one.",
    ],
    params: {
      accountId: take.code.describe(about.accountId),
      metadata: take
        .optional(take.text)
        .describe(
          "Your label, such as a customer's id, of at most 10,000 characters. The address's deposits report it as `comment`. Default: empty.",
        ),
      subaddressIndex: take
        .optional(take.u64)
        .describe(
          "The index to assign, which makes the call safe to repeat. By default, the next index is assigned. One account cannot mix both kinds of assignment, except to repeat those that a restore or an import has lost.",
        ),
    },
    result: { address: described(format, about.assignedAddress) },
    run: async ({ engine }, { accountId, metadata, subaddressIndex }) => ({
      address: await engine.account(accountId).assignAddress(metadata, subaddressIndex),
    }),
  }),
  method("get_address_for_account", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns the assigned address of an account at a subaddress index.",
    params: {
      accountId: take.code.describe(about.accountId),
      index: take.subaddressIndex.describe("The address's subaddress index."),
    },
    result: { address: described(format, about.assignedAddress) },
    run: async ({ engine }, { accountId, index }) => ({
      address: await readPayable(engine, accountId, index),
    }),
  }),
];

export const addressList = {
  ids: "publicAddresses",
  map: "addressMap",
  item: addressModel,
  identify: ({ address }: AssignedAddress) => formatAddress(address),
};

export const addressMethods = [
  ...defineAssignmentMethods(addressModel),
  method("set_next_subaddress_index", "manage", {
    isStrict: true,
    summary:
      "Lets an account assign addresses sequentially again after a restore or a payment to an unassigned address, starting at an index.",
    details: [
      "First repeat the lost assignments, each with its `subaddress_index` and `metadata`, because this call ends that possibility. The service accepts your number even if outputs stay orphaned, and later skips an address that it knows to be paid. A new payment to an unassigned address needs another call. Do not call this method for an account that names its indices, because it makes that account sequential if the backup had no assignment.",
    ],
    params: {
      accountId: take.code.describe(about.accountId),
      nextSubaddressIndex: take.u64.describe(
        "A number above every index that the account has ever assigned, including those of gift claims. All lower addresses count as assigned, so a number that is too high only skips some.",
      ),
    },
    result: { account: described(accountModel, about.account) },
    async run({ engine }, { accountId, nextSubaddressIndex }) {
      const account = engine.account(accountId);
      await account.setNextSubaddressIndex(nextSubaddressIndex);
      return { account };
    },
  }),
  method("get_address", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns the account, index and metadata of an assigned address.",
    params: { publicAddressB58: take.address.describe(about.anyAssignedAddress) },
    result: { address: described(addressModel, about.assignedAddress) },
    run: async ({ engine }, { publicAddressB58 }) => ({
      address: await findAssigned(engine, publicAddressB58),
    }),
  }),
  listMethod("get_addresses", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Lists the assigned addresses of one account or of all accounts.",
    differences: ["An unknown account fails with `AccountNotFound`, instead of returning an empty list."],
    params: {
      accountId: take.optional(take.code).describe(about.accountFilter),
      offset: take.withDefault(take.count, 0).describe(about.offset),
      limit: take.optional(take.count).describe(about.limit),
    },
    result: addressList,
    run: ({ engine }, { accountId, ...page }) => listAddresses(engine, accountId, known(page)),
  }),
  method("get_address_status", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Returns the balances of an assigned address, by token.",
    params: { address: take.address.describe(about.anyAssignedAddress) },
    result: {
      address: described(addressModel, about.assignedAddress),
      accountBlockHeight: described(decimal, about.accountBlockHeight),
      networkBlockHeight: described(decimal, about.networkBlockHeight),
      localBlockHeight: described(decimal, about.localBlockHeight),
      balancePerToken: described(balancesModel, about.balances),
    },
    async run(context, { address }) {
      const { engine } = context;
      const assigned = await findAssigned(engine, address);
      const account = findForStatus(engine, assigned.accountId);
      return {
        address: assigned,
        accountBlockHeight: account.nextBlockIndex,
        ...blockHeights(context),
        balancePerToken: await engine.reads.balancesOf(account.id, assigned.subaddressIndex),
      };
    },
  }),
  method("get_address_details", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Decodes any public address.",
    params: { address: take.address },
    result: {
      details: described(detailsModel, "The keys and Fog settings that the address contains."),
      addressHash: described(hex, "The 16-byte hash by which memos identify the address, in hex."),
    },
    run: (_context, { address }) => ({ details: address, addressHash: shortAddressHash(address) }),
  }),
  method("verify_address", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Checks whether a string is a public address.",
    params: {
      address: z.string("is not a string").describe("The string to check. An invalid one is not an error."),
    },
    result: {
      verified: described(
        bool,
        "Whether the string is a well-formed address. It does not prove that anyone has its keys.",
      ),
      addressHash: described(
        nullable(hex),
        "The 16-byte hash by which memos identify the address in hex, or null if the address is invalid.",
      ),
    },
    run(_context, { address }) {
      const found = take.address.safeParse(address).data;
      return { verified: found !== undefined, addressHash: found && shortAddressHash(found) };
    },
  }),
];
