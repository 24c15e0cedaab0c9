import type { PublicAddress } from "@mobilecoin-ts/account";
import { validateConfirmationNumber } from "@mobilecoin-ts/transaction";
import type { Txo, TxoFilter, WalletEngine } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import { bool, described } from "../../shared/values/results.ts";
import { RpcError } from "../error.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { txOutModel } from "../models/protocol.ts";
import { txoModel } from "../models/txo.ts";
import { known } from "../values/known.ts";
import * as take from "../values/parameters.ts";
import { findAssigned } from "./find-assigned.ts";
import { settled } from "./settled.ts";
import { WHOLE_OBJECTS } from "./whole-requests.ts";

export const TXO_STATUSES = [
  "created",
  "orphaned",
  "pending",
  "secreted",
  "spent",
  "unspent",
  "unverified",
] as const satisfies readonly Txo["status"][];

/** Returns whether the owner of an address wrote the sender memo of an output. */
function isSentBy(engine: WalletEngine, txo: Txo, sender: PublicAddress): boolean {
  if (txo.accountId === undefined) return false;
  if (txo.subaddressIndex === undefined) {
    throw new RpcError(
      "Unavailable",
      "the output was paid to an address that the account has not assigned yet",
      {
        fullService: {
          serverError: `TxoOrphaned("${txo.id}")`,
          details: `Unknown subaddress index for txo_id ${txo.id}. Can't validate.`,
        },
      },
    );
  }
  return engine.account(txo.accountId).isSenderOf(txo, sender);
}

const txoQuery = {
  accountId: take.optional(take.code).describe(about.accountFilter),
  address: take
    .optional(take.address)
    .describe("Selects the outputs of one assigned Base58 address. It overrides `account_id`."),
  status: take
    .optional(take.oneOf(...TXO_STATUSES))
    .describe("Selects the outputs that currently have this `status`. Default: all statuses."),
  tokenId: take.optional(take.u64).describe("Selects the outputs in one token. Default: all tokens."),
  minReceivedBlockIndex: take.optional(take.u64).describe("The lowest `received_block_index` to include."),
  maxReceivedBlockIndex: take.optional(take.u64).describe("The highest `received_block_index` to include."),
  offset: take.optional(take.count).describe(about.offset),
  limit: take.optional(take.count).describe(about.limit),
};

/**
 * Lists the outputs received by an address, an account or all accounts, newest first. As in full-service, outputs sent
 * to others are included in only two cases: if the status filter is `created` or `secreted`, or if all accounts are
 * listed without a status filter. In the second case, they appear at the end of the list.
 */
export async function* listTxos(
  engine: WalletEngine,
  query: Partial<take.ValuesOf<typeof txoQuery>>,
): AsyncGenerator<Txo> {
  const { accountId, address, ...filter } = query;
  const assigned = address && (await findAssigned(engine, address));
  const owner = assigned?.accountId ?? accountId;
  if (owner !== undefined) settled(engine, owner);
  const isSent = filter.status === "created" || filter.status === "secreted";
  const wanted: TxoFilter = known({
    ...filter,
    subaddressIndex: assigned?.subaddressIndex,
    newestFirst: true,
    receivedOnly: !isSent && (owner !== undefined || filter.status !== undefined),
  });
  for await (const txo of engine.reads.txos(owner, wanted)) {
    // The payee may be another account in this service. If so, that account has more details about the output.
    yield isSent ? await engine.reads.txo({ publicKey: txo.txOut.publicKey }) : txo;
  }
  // A rescan that has started in the meantime may have cut the list short.
  if (owner !== undefined) settled(engine, owner);
}

const TXO_DIFFERENCES =
  "Outputs that were sent to others have no `shared_secret` or `memo`, and orphaned outputs have no `memo`.";

export const txoMethods = [
  method("get_txo", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns an output, by its id or public key.",
    differences: [TXO_DIFFERENCES],
    params: {
      txoId: take
        .optional(take.code)
        .describe("The output's `id`. Specify exactly one of `txo_id` and `txo_public_key`."),
      txoPublicKey: take.optional(take.bytes32).describe(about.outputPublicKey),
    },
    result: { txo: described(txoModel, about.txo) },
    async run({ engine }, { txoId: id, txoPublicKey: publicKey }) {
      if (id !== undefined && publicKey === undefined) return { txo: await engine.reads.txo({ id }) };
      if (publicKey !== undefined && id === undefined) return { txo: await engine.reads.txo({ publicKey }) };
      throw new RpcError("InvalidParams", "specify exactly one of txo_id and txo_public_key", {
        fullService: {
          serverError: 'InvalidQuery("")',
          details: "Query is missing required parameters or has inconsistent parameters",
        },
      });
    },
  }),
  listMethod("get_txos", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Lists the outputs of an address, of an account or of all accounts, newest first.",
    details: [
      "A service that trusts Fog lists received outputs with a blank `e_fog_hint`. `get_mc_protocol_txo` returns the complete output.",
    ],
    differences: [
      "An unknown account fails with `AccountNotFound`, instead of returning an empty list.",
      TXO_DIFFERENCES,
    ],
    params: txoQuery,
    result: { ids: "txoIds", map: "txoMap", item: txoModel, identify: ({ id }) => id },
    run: ({ engine }, query) => listTxos(engine, query),
  }),
  method("get_mc_protocol_txo", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns an output in the format of the ledger.",
    params: { txoId: take.code.describe(about.txoId) },
    result: { txo: described(txOutModel, about.ledgerTxOut) },
    async run({ engine: { ledger, reads } }, { txoId }) {
      const { txOut, receivedBlockIndex } = await reads.txo({ id: txoId });
      // Fog view returns outputs without their Fog hints.
      const isPartial = ledger.isOverFog && receivedBlockIndex !== undefined;
      const [proven] = isPartial ? await ledger.proofs([txOut.publicKey]) : [];
      return { txo: proven?.txOut ?? txOut };
    },
  }),
  method("validate_confirmation", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Checks that a confirmation number belongs to an output.",
    params: {
      accountId: take.code.describe(about.receivingAccountId),
      txoId: take.code.describe(about.txoId),
      confirmation: take.bytes32.describe(about.confirmationNumber),
    },
    result: {
      validated: described(
        bool,
        "Whether the number belongs to the output, which shows that it came from the sender.",
      ),
    },
    async run({ engine }, { accountId, txoId, confirmation }) {
      const { viewPrivateKey } = engine.account(accountId).secrets().viewAccountKey;
      const { publicKey } = (await engine.reads.txo({ id: txoId })).txOut;
      return { validated: validateConfirmationNumber(confirmation, publicKey, viewPrivateKey) };
    },
  }),
  method("validate_sender_memo", "read", {
    accepts: WHOLE_OBJECTS,
    summary: "Checks that an output's sender memo was written by the owner of an address.",
    differences: ["For other memo types, the result is false instead of an error."],
    params: {
      txoId: take.code.describe(about.txoId),
      senderAddress: take.address.describe("The Base58 address of the supposed sender."),
    },
    result: {
      validated: described(
        bool,
        "Whether the owner of `sender_address` wrote the memo. It is false for an output that no account here has received.",
      ),
    },
    run: async ({ engine }, { txoId, senderAddress }) => ({
      validated: isSentBy(engine, await engine.reads.txo({ id: txoId }), senderAddress),
    }),
  }),
];
