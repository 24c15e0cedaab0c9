import { type PublicAddress, shortAddressHash } from "@mobilecoin-ts/account";
import type { AssignedAddress, WalletEngine } from "../../engine/engine.ts";
import { WalletServiceError } from "../../engine/error.ts";
import { method } from "../method.ts";
import { addressModel } from "../models/account.ts";
import { balancesModel } from "../models/amounts.ts";
import * as take from "../values/parameters.ts";
import {
  bool,
  decimal,
  formatAddress,
  hex,
  listOf,
  mapOf,
  model,
  nullable,
  text,
} from "../values/results.ts";
import { pageOver } from "./page-over.ts";
import { settled } from "./settled.ts";

/** @throws WalletServiceError `AddressNotFound` */
export function findAssigned(engine: WalletEngine, address: PublicAddress): AssignedAddress {
  const found = engine.findAddress(address);
  if (found !== undefined) return found;
  throw new WalletServiceError("AddressNotFound", "no account here has assigned this address", {
    data: { id: formatAddress(address) },
  });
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

export const addressMethods = [
  method("assign_address_for_account", {
    summary: "Assigns the next address of an account, for one customer, say.",
    params: { accountId: take.code, metadata: take.optional(take.text) },
    result: { address: addressModel },
    run: async ({ engine }, { accountId, metadata }) => ({
      address: await engine.account(accountId).assignAddress(metadata),
    }),
  }),
  method("get_address", {
    summary: "Tells whose an assigned address is.",
    params: { publicAddressB58: take.address },
    result: { address: addressModel },
    run: ({ engine }, { publicAddressB58 }) => ({ address: findAssigned(engine, publicAddressB58) }),
  }),
  method("get_address_for_account", {
    summary: "Tells the assigned address of an account with an index.",
    params: { accountId: take.code, index: take.subaddressIndex },
    result: { address: addressModel },
    run: ({ engine }, { accountId, index }) => ({
      address: engine.account(accountId).assignedAddress(index),
    }),
  }),
  method("get_addresses", {
    summary: "Lists the assigned addresses of an account, or of all.",
    params: {
      accountId: take.optional(take.code),
      offset: take.withDefault(take.count, 0),
      limit: take.optional(take.count),
    },
    result: { publicAddresses: listOf(text), addressMap: mapOf(addressModel) },
    run({ engine }, { accountId, offset, limit }) {
      const accounts = accountId === undefined ? engine.accounts : [engine.account(accountId)];
      const found = pageOver(accounts, { offset, limit }, (account, page) => account.addresses(page));
      const named = found.map((assigned) => [formatAddress(assigned.address), assigned] as const);
      return { publicAddresses: named.map(([code]) => code), addressMap: named };
    },
  }),
  method("get_address_status", {
    summary: "Tells what an assigned address has received, by token.",
    params: { address: take.address },
    result: {
      address: addressModel,
      accountBlockHeight: decimal,
      networkBlockHeight: decimal,
      localBlockHeight: decimal,
      balancePerToken: balancesModel,
    },
    run({ engine }, { address }) {
      const assigned = findAssigned(engine, address);
      const account = settled(engine, assigned.accountId);
      const { network, local } = engine.heights;
      return {
        address: assigned,
        accountBlockHeight: account.nextBlockIndex,
        networkBlockHeight: network,
        localBlockHeight: local,
        balancePerToken: account.balancesOf(assigned.subaddressIndex),
      };
    },
  }),
  method("get_address_details", {
    summary: "Tells what stands in an address, whosoever it is.",
    params: { address: take.address },
    result: { details: detailsModel, addressHash: hex },
    run: (_context, { address }) => ({ details: address, addressHash: shortAddressHash(address) }),
  }),
  method("verify_address", {
    summary: "Tells whether a text is an address.",
    params: { address: take.code },
    result: { verified: bool, addressHash: nullable(hex) },
    run(_context, { address }) {
      const found = take.readAddress(address);
      return { verified: found !== undefined, addressHash: found && shortAddressHash(found) };
    },
  }),
];
