import { WalletServiceError } from "../../../model/error.ts";
import { accountIdOf } from "../../../model/txo-id.ts";
import * as about from "../../shared/values/descriptions.ts";
import {
  decimal,
  described,
  hex,
  listOf,
  named,
  omitIfUndefined,
  text,
} from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { method } from "../method.ts";
import { unsignedTxProposalModel } from "../models/tx-proposal.ts";
import * as take from "../values/parameters.ts";
import {
  type AccountOrder,
  burnParameters,
  orderOf,
  orderParameters,
  payeeParameters,
  payeesOf,
  readBurnOrder,
} from "./orders.ts";
import { settled } from "./settled.ts";

const MAX_SYNCED_TXOS = 100_000;

const unsignedResult = {
  accountId: described(text, about.payingAccountId),
  unsignedTxProposal: described(
    unsignedTxProposalModel,
    "The transaction to give to the offline signer, whose result `submit_transaction` accepts.",
  ),
};

async function buildUnsigned({ account, order }: AccountOrder) {
  const built = await account.build({ ...order, isUnsigned: true });
  const { unsigned } = built;
  if (unsigned === undefined) {
    throw new RpcError(
      "InvalidParams",
      "this payment is already signed: call get_transaction_log to see its status",
    );
  }
  return { accountId: account.id, unsignedTxProposal: { ...built, unsigned } };
}

const syncRequestModel = named("TxoSyncRequest", {
  accountId: described(text, about.accountId),
  signerAccountId: described(
    omitIfUndefined(text),
    "The id by which the signer knows the account. Absent if it equals `account_id`.",
  ),
  txos: described(
    listOf(
      named("UnsyncedTxo", {
        subaddress: described(decimal, about.inputSubaddressIndex),
        txOutPublicKey: described(hex, about.outputPublicKey),
      }),
    ),
    "The outputs whose key images are missing.",
  ),
});

export const offlineSigningMethods = [
  method("build_unsigned_transaction", "build", {
    spends: "order",
    summary: "Builds an unsigned payment for offline signing.",
    details: [
      "Unlike a signed transaction, an unsigned one expires after 10,000 blocks by default, which leaves time to sign it.",
      "If the other outputs do not cover the payment, the service selects `unverified` outputs, and learns their key images from the signed transaction. If one of them turns out to be spent, the payment fails and pays nothing.",
    ],
    params: { ...orderParameters, ...payeeParameters },
    result: unsignedResult,
    run: async ({ engine }, params) =>
      buildUnsigned(await orderOf(engine, params, payeesOf(params), { kind: "none" })),
  }),
  method("build_unsigned_burn_transaction", "build", {
    spends: "order",
    summary: "Builds an unsigned transaction that burns funds, for offline signing.",
    params: burnParameters,
    result: unsignedResult,
    run: async ({ engine }, params) => buildUnsigned(await readBurnOrder(engine, params)),
  }),
  method("create_view_only_account_sync_request", "read", {
    summary: "Lists the outputs of a view-only account that need key images from the signer.",
    params: { accountId: take.code.describe(about.accountId) },
    result: {
      txoSyncRequest: described(
        syncRequestModel,
        "The request to give to the signer, whose result `sync_view_only_account` accepts.",
      ),
      signerAccountId: described(
        text,
        "The id by which the signer knows the account. It differs from `account_id` for an account with Fog.",
      ),
    },
    run({ engine }, { accountId }) {
      const account = engine.account(accountId);
      // A Fog account's id depends on its Fog settings, which a signer does not know. Its request includes the signer's
      // id, because the request may be passed to the signer without the rest of this result.
      const signerAccountId = accountIdOf(account.secrets().viewAccountKey.defaultSubaddress);
      return {
        txoSyncRequest: {
          accountId,
          signerAccountId: signerAccountId === accountId ? undefined : signerAccountId,
          txos: account.unsyncedTxos(),
        },
        signerAccountId,
      };
    },
  }),
  method("sync_view_only_account", "build", {
    needsUnrestrictedKey: true,
    summary:
      "Imports key images from synced_txos or the connected Ledger device, which reveal a view-only account's spent outputs.",
    details: [
      "The service cannot verify a key image, and a wrong one can make a payment look `failed`. To remove wrong ones, call `resync_account`, and then sync again.",
      "Without `synced_txos`, the call also works for an account that was imported by its view keys, but only if it is account 0 of the device.",
    ],
    params: {
      accountId: take.code.describe(about.accountId),
      signerAccountId: take
        .optional(take.bytes32)
        .describe("The id of the account that computed the key images, if the signer's response names it."),
      syncedTxos: take
        .optional(
          take.listOf(
            take.object({
              txOutPublicKey: take.bytes32.describe(about.outputPublicKey),
              keyImage: take.bytes32.describe(about.keyImage),
            }),
            MAX_SYNCED_TXOS,
          ),
        )
        .describe(
          "The key images that the signer computed. Omit it to request them from the connected Ledger device.",
        ),
    },
    async run({ engine }, { accountId, syncedTxos, signerAccountId }) {
      const account = engine.account(accountId);
      if (account.kind === "full") {
        throw new WalletServiceError(
          "InvalidArgument",
          "the account is not view-only: the service computes its key images",
        );
      }
      if (syncedTxos === undefined) await account.syncWithHardwareWallet();
      else {
        await account.acceptKeyImages(syncedTxos, signerAccountId).catch((error: unknown) => {
          // A rescan may have yet to find the outputs of a valid file.
          settled(engine, accountId);
          throw error;
        });
      }
      return {};
    },
  }),
];
