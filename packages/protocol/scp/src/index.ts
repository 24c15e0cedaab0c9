export { type Ballot, compareBallots, MAX_COUNTER } from "./ballot.ts";
export { ScpError, type ScpErrorCode } from "./error.ts";
export {
  type CounterRange,
  isValidMessage,
  type Message,
  mentionedLists,
  mentionedValues,
} from "./message.ts";
export { type BallotRange, ballotsIn, type Narrow, rangeIn, valuesIn, when } from "./narrowing.ts";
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
  quorumSetsEqual,
  usualThreshold,
  type Weight,
  weightOf,
} from "./quorum-set.ts";
export { quorumSetCodec, quorumSetDigestible } from "./quorum-set-schemas.ts";
export type { SlotConfig, ValueRules } from "./slot/config.ts";
export { neighborHash, nextLeader, priorityHash } from "./slot/leader-election.ts";
export { Slot, type SlotEffects } from "./slot/slot.ts";
export { initialSlotState, type Phase, type SlotState } from "./slot/state.ts";
export { BASE_INTERVAL_MS, type TimerChange, type TimerName } from "./slot/timers.ts";
export {
  type Commit,
  type CommitPayload,
  compareTopics,
  type Externalize,
  type ExternalizePayload,
  isValidTopic,
  type Nominate,
  type NominatePayload,
  type NominatePrepare,
  type Prepare,
  type PreparePayload,
  type Topic,
  topicsEqual,
} from "./topic.ts";
export type { Found } from "./trust-graph.ts";
export { type Compare, compareSequences, type ValueSet, valueSet } from "./value-set.ts";
