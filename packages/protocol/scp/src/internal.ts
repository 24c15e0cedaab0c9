export { nominatedLists } from "./message.ts";
export {
  type SlotVotes,
  type StoredBlock,
  StoredVotes,
  type VoteDisk,
  type VoteWait,
} from "./stored-votes.ts";
