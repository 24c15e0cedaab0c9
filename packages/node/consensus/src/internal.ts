export { findLargestQuorum } from "./node/peers/largest-quorum.ts";
export { type PeerObservation, PeerSurvey } from "./node/survey/peer-survey.ts";
export { VoteFiles } from "./node/votes/vote-files.ts";
