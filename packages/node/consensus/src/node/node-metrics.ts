import type { Phase, SlotState } from "@mobilecoin-ts/scp";
import type { Counter, Gauge, Histogram, MetricsRegistry } from "@mobilecoin-ts/service";

export type NodeGauge =
  | "consensus_msgs_from_network_queue_size"
  | "byzantine_ledger_msg_queue_size"
  | "cur_num_pending_values"
  | "tx_cache_num_entries"
  | "replay_buffer_bytes"
  | "cur_slot_num"
  | "cur_slot_phase"
  | "cur_slot_num_voted_nominated"
  | "cur_slot_num_accepted_nominated"
  | "cur_slot_num_confirmed_nominated"
  | "cur_slot_nomination_round"
  | "cur_slot_ballot_counter"
  | "prev_slot_number"
  | "prev_slot_ended_at"
  | "prev_slot_num_ext_vals"
  | "prev_num_pending_values"
  | "prev_slot_num_voted_nominated"
  | "prev_slot_num_accepted_nominated"
  | "prev_slot_num_confirmed_nominated"
  | "prev_slot_nomination_round"
  | "enclave_attestation_evidence_timestamp"
  | "peers_with_unknown_keys"
  | "has_quorum"
  | "is_serving";

export type NodeCounter =
  | "tx_externalized_count"
  | "scp_messages_dropped_due_to_invalid_prev_block_id"
  | "scp_messages_streamed"
  | "catchup_initiated"
  | "attestation_initiated"
  | "add_tx_initiated"
  | "add_tx"
  | "propose_mint_config_tx_initiated"
  | "propose_mint_config_tx"
  | "propose_mint_tx_initiated"
  | "propose_mint_tx";

export type NodeDuration = "well_formed_check_time" | "validate_tx_time";

const STALL_CAUSES = ["pendingValues", "peersAhead", "storedVotes"] as const;

/**
 * The evidence of a stall: values stay pending, the node cannot catch up with peers that its quorum needs, or votes from
 * before a restart hold it in a slot.
 */
export type StallCause = (typeof STALL_CAUSES)[number];

/** The parts of a slot's state that dashboards display. */
type SlotMetrics = Pick<SlotState<unknown>, "slotIndex" | "phase" | "x" | "y" | "z" | "round" | "b">;

const PHASE_CODES: Readonly<Record<Phase, number>> = {
  nominatePrepare: 2,
  prepare: 3,
  commit: 4,
  externalize: 5,
};

const PENDING_TIME_BUCKETS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 15, 20, 25, 30, 45, 60];

/** A node's metrics. They use the reference's metric names, so that its dashboards work unchanged. */
export class NodeMetrics {
  readonly #counters: Counter<"op">;
  readonly #durations: Histogram<"op">;
  readonly #pendingTime: Histogram;
  readonly #rejections: Counter<"err">;
  readonly #reachablePeers: Gauge<"peer">;
  readonly #rejectingPeers: Gauge<"peer">;
  readonly #stalled: Gauge<"cause">;
  readonly #stallPeers: Gauge<"peer">;
  readonly #forked: Gauge;
  readonly #conflictingPeers: Gauge<"peer">;
  #slot: SlotMetrics | undefined;
  /** The latest gauge values. The worker updates them on every iteration, whereas Prometheus rarely scrapes them. */
  readonly #gauges = new Map<NodeGauge, number>();

  constructor(registry: MetricsRegistry) {
    registry.gauge({
      name: "consensus_scp_gauge",
      help: "Current consensus state, by op. `has_quorum` is 1 if the node can reach a quorum, and `is_serving` is 1 if it accepts transactions.",
      labels: ["op"],
      collect: (gauge) => {
        for (const [op, value] of this.#gauges) gauge.set({ op }, value);
      },
    });
    this.#counters = registry.counter({
      name: "consensus_scp",
      help: "Number of consensus events, by op. `scp_messages_streamed` counts the messages that arrive on a stream, which most do. They do not count as `SendConsensusMsg` calls in `consensus_service_num_req`.",
      labels: ["op"],
    });
    this.#durations = registry.histogram({
      name: "consensus_scp_duration",
      help: "Duration of consensus operations, in seconds",
      labels: ["op"],
    });
    this.#pendingTime = registry.histogram({
      name: "pending_value_processing_time",
      help: "Time from a value's submission to this node until it is in a block, in seconds",
      buckets: PENDING_TIME_BUCKETS,
    });
    this.#rejections = registry.counter({
      name: "consensus_service_tx_validation_errors",
      help: "Number of rejected transactions, by result",
      labels: ["err"],
    });
    this.#reachablePeers = registry.gauge({
      name: "consensus_peer_reachable",
      help: "1 if a peer responded to the latest poll over an attested connection, otherwise 0",
      labels: ["peer"],
    });
    this.#rejectingPeers = registry.gauge({
      name: "consensus_peer_handshake_rejected",
      help: "1 if a peer is running but either side rejected the latest attested handshake, otherwise 0",
      labels: ["peer"],
    });
    this.#stalled = registry.gauge({
      name: "consensus_stalled",
      help: "1 if the node should have appended a block but has not, by cause: `pendingValues`, `peersAhead` or `storedVotes`",
      labels: ["cause"],
    });
    this.#stallPeers = registry.gauge({
      name: "consensus_stalled_on_peer",
      help: "1 for each quorum set member that is silent (pendingValues, storedVotes) or ahead (peersAhead) during a stall",
      labels: ["peer"],
    });
    this.#forked = registry.gauge({
      name: "consensus_forked",
      help: "1 if the node has stopped voting because a blocking set of its peers has different blocks",
    });
    this.#conflictingPeers = registry.gauge({
      name: "consensus_peer_block_conflict",
      help: "1 for each quorum set member that has a different block at the same height",
      labels: ["peer"],
    });
    this.stalled(undefined, []);
    this.forked(false, []);
  }

  gauge(op: NodeGauge, value: number): void {
    this.#gauges.set(op, value);
  }

  count(op: NodeCounter, by = 1): void {
    this.#counters.inc({ op }, by);
  }

  /** Records how long `op` took, in seconds. */
  duration(op: NodeDuration, seconds: number): void {
    this.#durations.observe({ op }, seconds);
  }

  observePendingTime(seconds: number): void {
    this.#pendingTime.observe(seconds);
  }

  peerReachable(peer: string, isReachable: boolean, isRejected = false): void {
    this.#reachablePeers.set({ peer }, Number(isReachable));
    this.#rejectingPeers.set({ peer }, Number(isRejected));
  }

  stalled(current: StallCause | undefined, peers: readonly string[]): void {
    for (const cause of STALL_CAUSES) this.#stalled.set({ cause }, Number(cause === current));
    this.#stallPeers.reset();
    for (const peer of peers) this.#stallPeers.set({ peer }, 1);
  }

  forked(isForked: boolean, conflictingPeers: readonly string[]): void {
    this.#forked.set(Number(isForked));
    this.#conflictingPeers.reset();
    for (const peer of conflictingPeers) this.#conflictingPeers.set({ peer }, 1);
  }

  countRejection(result: string): void {
    this.#rejections.inc({ err: result });
  }

  /**
   * Publishes the current slot's metrics. When the slot changes, the final values of the old slot become the
   * `prev_slot` metrics.
   */
  publishSlot(slot: SlotMetrics): void {
    const before = this.#slot;
    if (before !== undefined && before.slotIndex !== slot.slotIndex) {
      this.gauge("prev_slot_num_voted_nominated", before.x.length);
      this.gauge("prev_slot_num_accepted_nominated", before.y.length);
      this.gauge("prev_slot_num_confirmed_nominated", before.z.length);
      this.gauge("prev_slot_nomination_round", before.round);
    }
    this.#slot = slot;
    this.gauge("cur_slot_num", Number(slot.slotIndex));
    this.gauge("cur_slot_phase", PHASE_CODES[slot.phase]);
    this.gauge("cur_slot_num_voted_nominated", slot.x.length);
    this.gauge("cur_slot_num_accepted_nominated", slot.y.length);
    this.gauge("cur_slot_num_confirmed_nominated", slot.z.length);
    this.gauge("cur_slot_nomination_round", slot.round);
    this.gauge("cur_slot_ballot_counter", slot.b.counter);
  }
}
