export { referenceRejection } from "./reference-rejection.ts";
export type { ReportServiceOptions } from "./report-service.ts";
export { parseReportSigner, SigningFilesError, type SigningFilesErrorCode } from "./signing-files.ts";
export { type ReportServerOptions, startReportServer } from "./start-report-server.ts";
