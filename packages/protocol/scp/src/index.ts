export { type Ballot, MAX_COUNTER } from "./ballot.ts";
export { ScpError, type ScpErrorCode } from "./error.ts";
export { isValidMessage, type Message, mentionedLists } from "./message.ts";
export { type Narrow, when } from "./narrowing.ts";
export {
  type ExternalizedValues,
  type NodeEffects,
  ScpNode,
  type ScpNodeConfig,
  type ScpNodeState,
} from "./node.ts";
export { findBlockingSet, findQuorum, isSatisfied, type Messages } from "./quorum-search.ts";
export {
  isValidQuorumSet,
  nodeKey,
  nodesOf,
  type QuorumSet,
  type QuorumSetMember,
  usualThreshold,
  type Weight,
  weightOf,
} from "./quorum-set.ts";
export { quorumSetCodec, quorumSetDigestible } from "./quorum-set-schemas.ts";
export type { SlotConfig, ValueRules } from "./slot/config.ts";
export { neighborHash, nextLeader, priorityHash } from "./slot/leader-election.ts";
export { Slot, type SlotEffects } from "./slot/slot.ts";
export type { Phase, SlotState } from "./slot/state.ts";
export type { TimerChange, TimerName } from "./slot/timers.ts";
export {
  type Commit,
  type CommitPayload,
  compareTopics,
  type Externalize,
  type ExternalizePayload,
  type Nominate,
  type NominatePayload,
  type NominatePrepare,
  type Prepare,
  type PreparePayload,
  type Topic,
} from "./topic.ts";
export type { Found } from "./trust-graph.ts";
export { type Compare, compareSequences, type ValueSet, valueSet } from "./value-set.ts";
