export {
  type BlockContents,
  fitsResponse,
  MAX_CONTENTS,
  signBlockContents,
} from "./block-contents.ts";
export { createDevelopmentReportSigner, type ReportSigner } from "./development-report-signer.ts";
export { type EncryptedTxOutRecord, encryptedTxOutRecordCodec } from "./encrypted-record.ts";
export { FogError, type FogErrorCode } from "./error.ts";
export {
  type CheckKeyImagesRequest,
  type CheckKeyImagesResponse,
  checkKeyImagesRequestCodec,
  checkKeyImagesResponseCodec,
  KEY_IMAGE_CODES,
  type KeyImageQuery,
  type KeyImageResult,
  type LedgerStanding,
  NO_TIMESTAMP,
} from "./key-image-messages.ts";
export {
  type GetOutputsRequest,
  type GetOutputsResponse,
  getOutputsRequestCodec,
  getOutputsResponseCodec,
  MAX_REQUESTED_OUTPUTS,
  OUTPUT_CODES,
  type OutputResult,
} from "./output-messages.ts";
export { type ReportChain, verifyReportChain } from "./report-chain.ts";
export {
  type FogReport,
  type FogReportList,
  isReportListSigned,
  reportListCodec,
  reportListDigest,
  signReportList,
} from "./report-list.ts";
export { ReportResolver, type ReportResolverOptions, unverifiedIngressKey } from "./report-resolver.ts";
export { normalReportUrl } from "./report-url.ts";
export {
  type BlockRange,
  blockRangeCodec,
  type EndedInvocation,
  endedInvocationCodec,
  type FormerSearchResult,
  type KexRngPublicKey,
  kexRngPublicKeyCodec,
  NO_EVENTS,
  type RngRecord,
  rngRecordCodec,
  SEARCH_CODES,
  SEARCH_RESULT_LENGTH,
  type SearchResult,
  type ViewAnswer,
  type ViewQuery,
  type ViewQueryAad,
  viewAnswerCodec,
  viewQueryAadCodec,
  viewQueryCodec,
} from "./view-messages.ts";
