import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import { Point } from "@mobilecoin-ts/curve";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { AccountIngestAPI } from "@mobilecoin-ts/wire/gen/ingest_pb";
import { STATUS_HEADERS } from "../status-headers.ts";
import type { IngestController, IngestControllerOptions } from "./ingest-controller.ts";
import { PeerSet, readPeer } from "./peer-set.ts";
import { reportLostKey } from "./report-lost-key.ts";
import { answer } from "./rpc-errors.ts";
import type { Summary } from "./server-state.ts";

export interface OperatorServiceOptions extends Omit<IngestControllerOptions, "publisher"> {
  readonly controller: IngestController;
  readonly fogReportId: string;
}

/** The methods that need no admin token. */
export const READ_ONLY_OPERATOR_METHODS = [
  AccountIngestAPI.method.getStatus,
  AccountIngestAPI.method.getMissedBlockRanges,
  AccountIngestAPI.method.getIngressKeyRecords,
];

/** Registers `account_ingest.AccountIngestAPI`, which operators use to control a server (06 section 2.7.3). */
export function addOperatorService(router: ConnectRouter, options: OperatorServiceOptions): void {
  const { controller, state, database, chain, localNodeId, fogReportId } = options;
  const doing = (context: string, work: () => void | Promise<void>): Promise<Summary> =>
    answer(context, async () => {
      await work();
      return state.summary;
    });

  router.service(AccountIngestAPI, {
    getStatus(_request, { requestHeader, responseHeader }) {
      const required = requestHeader.get(STATUS_HEADERS.requiredBlocks);
      if (required === null) return state.summary;
      if (!/^\d{1,19}$/.test(required)) {
        throw new ConnectError(
          `${STATUS_HEADERS.requiredBlocks}: expected a block count`,
          Code.InvalidArgument,
        );
      }
      responseHeader.set(STATUS_HEADERS.reportId, `${new URLSearchParams({ id: fogReportId })}`);
      return doing("get_status", () => chain.requireBlocks(BigInt(required)));
    },
    newKeys: () => doing("new_keys", () => controller.newKeys()),
    setPubkeyExpiryWindow: ({ pubkeyExpiryWindow }) =>
      doing("set_pubkey_expiry_window", () => {
        state.expiryWindow = pubkeyExpiryWindow;
      }),
    setPeers: ({ ingestPeerUris }) =>
      doing("set_peers", () => {
        state.peers = new PeerSet(localNodeId, ingestPeerUris);
      }),
    activate: () => doing("activate", () => controller.activate()),
    retire: () => doing("retire", () => controller.retire(true)),
    unretire: () => doing("unretire", () => controller.retire(false)),
    syncKeysFromRemote: ({ peerUri }) =>
      doing("sync_keys_from_remote", () => controller.syncKeysFromRemote(readPeer(peerUri))),

    reportLostIngressKey({ key }) {
      const bytes = key?.data ?? new Uint8Array(0);
      if (Point.tryDecode(bytes) === undefined) {
        throw new ConnectError("lost_ingress_key: expected a valid 32-byte public key", Code.InvalidArgument);
      }
      return answer("report_lost_ingress_key", async () => {
        await reportLostKey(options, bytes);
        return {};
      });
    },

    getMissedBlockRanges: () =>
      answer("Database Error", async () => ({
        missedBlockRanges: [...(await database.missedBlockRanges())],
      })),

    async getIngressKeyRecords(request) {
      try {
        const records = await database.ingressKeyRecords({
          startBlockAtLeast: request.startBlockAtLeast,
          includeLost: request.shouldIncludeLostKeys,
          includeRetired: request.shouldIncludeRetiredKeys,
          onlyUnexpired: request.shouldOnlyIncludeUnexpiredKeys,
        });
        return {
          records: records.map(({ ingressPublicKey, publicKeyExpiry, lastScannedBlock, ...status }) => ({
            ...status,
            ingressPublicKey: { data: ingressPublicKey },
            pubkeyExpiry: publicKeyExpiry,
            lastScannedBlock: lastScannedBlock ?? 0n,
          })),
        };
      } catch (error) {
        const reason = reasonOf(error);
        throw new ConnectError(`get_ingress_key_records: ${reason}`, Code.FailedPrecondition);
      }
    },
  });
}
