import type { MessageInitShape } from "@bufbuild/protobuf";
import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import type { BlockProvider, TxOutLocation } from "@mobilecoin-ts/fog-blocks";
import type { Logger } from "@mobilecoin-ts/service";
import {
  FogUntrustedTxOutApi,
  TxOutResultCode,
  type TxOutResultSchema,
} from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import type { Admit } from "./admission.ts";
import { readingLedger } from "./ledger-failure.ts";

/** The maximum number of keys per request. Wallets request the outputs of one transaction, which has at most 16. */
const MAX_KEYS = 2000;

const KEY_LENGTH = 32;

export interface TxOutServiceOptions {
  readonly provider: Pick<BlockProvider, "txOutLocations">;
  readonly admit: Admit;
  readonly log: Logger;
}

/**
 * Registers `fog_ledger.FogUntrustedTxOutApi`, which looks up outputs by public key (07 section 2.10.3). Only a
 * transaction's sender should call it: a recipient would reveal to the operator which outputs are theirs.
 */
export function addTxOutService(router: ConnectRouter, { provider, admit, log }: TxOutServiceOptions): void {
  router.service(FogUntrustedTxOutApi, {
    async getTxOuts({ txOutPubkeys }, context) {
      admit(context);
      const keys = txOutPubkeys.map(({ data }) => data);
      if (keys.some(({ length }) => length !== KEY_LENGTH)) {
        throw new ConnectError(`each public key must be ${KEY_LENGTH} bytes long`, Code.InvalidArgument);
      }
      if (keys.length > MAX_KEYS) {
        throw new ConnectError(`too many public keys: the limit is ${MAX_KEYS}`, Code.InvalidArgument);
      }
      const { locations, latestBlock } = await readingLedger(log, () => provider.txOutLocations(keys));
      return {
        results: locations.map((location, i) => ({
          txOutPubkey: txOutPubkeys[i]!,
          ...locationToApi(location),
        })),
        numBlocks: latestBlock.index + 1n,
        globalTxoCount: latestBlock.cumulativeTxOutCount,
      };
    },
  });
}

function locationToApi(location: TxOutLocation): MessageInitShape<typeof TxOutResultSchema> {
  switch (location.kind) {
    case "notFound":
      return { resultCode: TxOutResultCode.NotFound };
    case "databaseError":
      return { resultCode: TxOutResultCode.DatabaseError, txOutGlobalIndex: location.globalIndex };
    case "found":
      return {
        resultCode: TxOutResultCode.Found,
        txOutGlobalIndex: location.globalIndex,
        blockIndex: location.blockIndex,
        timestamp: location.timestamp.timestamp,
        timestampResultCode: location.timestamp.code,
      };
  }
}
