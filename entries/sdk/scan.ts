export {
  type CheckReply,
  type CheckRequest,
  type ScanThread,
  type ScanThreadEvents,
  type ScanThreads,
  webThreads,
} from "@mobilecoin-ts/sdk/scan";
