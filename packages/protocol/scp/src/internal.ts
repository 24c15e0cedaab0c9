export { nominatedLists } from "./message.ts";
export { analyzeQuorumOverlap, type QuorumOverlap } from "./quorum-overlap.ts";
export {
  type SlotVotes,
  type StoredBlock,
  StoredVotes,
  type VoteDisk,
  type VoteWait,
} from "./stored-votes.ts";
