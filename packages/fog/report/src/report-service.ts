import { fromBinary } from "@bufbuild/protobuf";
import { Code, ConnectError, type ConnectRouter } from "@connectrpc/connect";
import { decodeEvidence } from "@mobilecoin-ts/attestation";
import { type FogReportList, type ReportSigner, reportListCodec, signReportList } from "@mobilecoin-ts/fog";
import type { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import type { Logger, RequestChecks } from "@mobilecoin-ts/service";
import { ReportAPI, ReportResponseSchema } from "@mobilecoin-ts/wire/gen/report_pb";

export interface ReportServiceOptions {
  readonly database: Pick<RecoveryDatabase, "reports">;
  /** The property is read for every request. */
  readonly signer: ReportSigner;
  readonly checks: Pick<RequestChecks, "checkChainId">;
  readonly logger: Pick<Logger, "error">;
}

/** Registers `report.ReportAPI`, which serves the signed list of all reports (07 section 2.3). */
export function addReportService(router: ConnectRouter, options: ReportServiceOptions): void {
  const { database, checks, logger } = options;
  router.service(ReportAPI, {
    async getReports(_request, context) {
      checks.checkChainId(context);
      try {
        return fromBinary(
          ReportResponseSchema,
          reportListCodec.encode(await signedReports(database, options.signer)),
        );
      } catch (error) {
        logger.error({ err: error }, "Database Error: cannot read the reports");
        throw new ConnectError("Database Error", Code.Internal);
      }
    },
  });
}

async function signedReports(
  database: Pick<RecoveryDatabase, "reports">,
  { chain, privateKey }: ReportSigner,
): Promise<FogReportList> {
  const reports = (await database.reports()).map(({ fogReportId, evidence, publicKeyExpiry }) => ({
    fogReportId,
    evidence: decodeEvidence(evidence),
    publicKeyExpiry,
  }));
  return signReportList(reports, chain, privateKey);
}
