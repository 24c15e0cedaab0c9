import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import { z } from "zod";
import { requirePayable } from "../../../engine/accounts/admission.ts";
import type { AssignedAddress, WalletEngine } from "../../../model/engine.ts";
import { bool, decimal, formatAddress, hex, model, nullable, text } from "../../shared/values/results.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { addressModel } from "../models/account.ts";
import { balancesModel } from "../models/amounts.ts";
import { blockHeights } from "../models/network-status.ts";
import { known } from "../values/known.ts";
import * as take from "../values/parameters.ts";
import { findAssigned } from "./find-assigned.ts";
import { listAddresses } from "./paginate.ts";
import { settled } from "./settled.ts";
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
    viewPublicKey: hex,
    spendPublicKey: hex,
    fogReportUrl: nullable(text),
    fogAuthoritySig: nullable(hex),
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
    params: {
      accountId: take.code,
      metadata: take.optional(take.text),
      subaddressIndex: take.optional(take.u64),
    },
    result: { address: format },
    run: async ({ engine }, { accountId, metadata, subaddressIndex }) => ({
      address: await engine.account(accountId).assignAddress(metadata, subaddressIndex),
    }),
  }),
  method("get_address_for_account", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns the assigned address of an account at a subaddress index.",
    params: { accountId: take.code, index: take.subaddressIndex },
    result: { address: format },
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
  method("get_address", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns the account, index and metadata of an assigned address.",
    params: { publicAddressB58: take.address },
    result: { address: addressModel },
    run: async ({ engine }, { publicAddressB58 }) => ({
      address: await findAssigned(engine, publicAddressB58),
    }),
  }),
  listMethod("get_addresses", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Lists the assigned addresses of one account or of all accounts.",
    params: {
      accountId: take.optional(take.code),
      offset: take.withDefault(take.count, 0),
      limit: take.optional(take.count),
    },
    result: addressList,
    run: ({ engine }, { accountId, ...page }) => listAddresses(engine, accountId, known(page)),
  }),
  method("get_address_status", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Returns the balances of an assigned address, by token.",
    params: { address: take.address },
    result: {
      address: addressModel,
      accountBlockHeight: decimal,
      networkBlockHeight: decimal,
      localBlockHeight: decimal,
      balancePerToken: balancesModel,
    },
    async run(context, { address }) {
      const { engine } = context;
      const assigned = await findAssigned(engine, address);
      const account = settled(engine, assigned.accountId);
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
    result: { details: detailsModel, addressHash: hex },
    run: (_context, { address }) => ({ details: address, addressHash: shortAddressHash(address) }),
  }),
  method("verify_address", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Checks whether a string is a public address.",
    params: { address: z.string("is not a string") },
    result: { verified: bool, addressHash: nullable(hex) },
    run(_context, { address }) {
      const found = take.address.safeParse(address).data;
      return { verified: found !== undefined, addressHash: found && shortAddressHash(found) };
    },
  }),
];
