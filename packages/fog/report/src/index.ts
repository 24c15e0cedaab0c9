export { watchOptionalSigner } from "./current-signer.ts";
export { referenceRejection } from "./reference-rejection.ts";
export { parseReportSigner, SigningFilesError } from "./signing-files.ts";
export { type ReportServerOptions, startReportServer } from "./start-report-server.ts";
