export { DEFAULT_FEE_RECIPIENT } from "./enclave/trusted-config.ts";
export { requireDistinctConfigs } from "./mint/repeated-config.ts";
export { findLargestQuorum } from "./node/peers/largest-quorum.ts";
export { type PeerObservation, PeerSurvey } from "./node/survey/peer-survey.ts";
export { hasStartedBefore, VoteFiles } from "./node/votes/vote-files.ts";
