import { MOB_TOKEN_ID } from "@mobilecoin-ts/transaction";
import type { Txo } from "../../../model/engine.ts";
import * as about from "../../shared/values/descriptions.ts";
import { described } from "../../shared/values/results.ts";
import { listMethod } from "../list-method.ts";
import { method } from "../method.ts";
import { listTxos, TXO_STATUSES } from "../methods/txos.ts";
import { WHOLE_OBJECTS } from "../methods/whole-requests.ts";
import * as take from "../values/parameters.ts";
import { txoV1Model } from "./models-v1.ts";
import { pageParameters } from "./paging.ts";

const txoList = { ids: "txoIds", map: "txoMap", item: txoV1Model, identify: ({ id }: Txo) => id };

export const txoMethodsV1 = [
  method("get_txo", "read", {
    accepts: WHOLE_OBJECTS,
    isByIdentifier: true,
    summary: "Returns an output that an account received or created.",
    params: { txoId: take.code.describe(about.txoId) },
    result: { txo: described(txoV1Model, about.txo) },
    run: async ({ engine }, { txoId }) => ({ txo: await engine.reads.txo({ id: txoId }) }),
  }),
  listMethod("get_txos_for_account", "read", {
    summary: "Lists an account's MOB outputs, newest first, 100 at a time by default.",
    // As in full-service, the filter takes v2's status names, without the `txo_status_` prefix.
    params: {
      accountId: take.code.describe(about.accountId),
      status: take
        .optional(take.oneOf(...TXO_STATUSES))
        .describe(
          "Selects the outputs with this status, without the `txo_status_` prefix. Default: all statuses.",
        ),
      ...pageParameters,
    },
    result: txoList,
    run: ({ engine }, filter) => listTxos(engine, { ...filter, tokenId: MOB_TOKEN_ID }),
  }),
  listMethod("get_all_txos_for_address", "read", {
    summary: "Lists all MOB outputs that an assigned address received, newest first.",
    params: { address: take.address.describe(about.anyAssignedAddress) },
    result: txoList,
    run: ({ engine }, { address }) => listTxos(engine, { address, tokenId: MOB_TOKEN_ID }),
  }),
];
