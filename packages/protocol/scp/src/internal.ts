export { nominatedLists } from "./message.ts";
export {
  type PendingVotes,
  type SlotVotes,
  type StoredBlock,
  StoredVotes,
  type VoteDisk,
  type VoteWait,
} from "./stored-votes.ts";
