import type { Phase, SlotState } from "@mobilecoin-ts/scp";
import type { Counter, Histogram, MetricsRegistry } from "@mobilecoin-ts/service";

export type NodeGauge =
  | "consensus_msgs_from_network_queue_size"
  | "byzantine_ledger_msg_queue_size"
  | "cur_num_pending_values"
  | "tx_cache_num_entries"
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

/** What dashboards show of a slot. */
type SlotFigures = Pick<SlotState<unknown>, "slotIndex" | "phase" | "x" | "y" | "z" | "round" | "b">;

const PHASE_CODES: Readonly<Record<Phase, number>> = {
  nominatePrepare: 2,
  prepare: 3,
  commit: 4,
  externalize: 5,
};

const PENDING_TIME_BUCKETS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 15, 20, 25, 30, 45, 60];

/** A node's metrics, under the names that dashboards of the reference know (08 section 2.5). */
export class NodeMetrics {
  readonly #counters: Counter<"op">;
  readonly #durations: Histogram<"op">;
  readonly #pendingTime: Histogram;
  readonly #refusals: Counter<"err">;
  #slot: SlotFigures | undefined;
  /** Values of gauges: they are told with every turn of the worker, and seldom read. */
  readonly #told = new Map<NodeGauge, number>();

  constructor(registry: MetricsRegistry) {
    registry.gauge({
      name: "consensus_scp_gauge",
      help: "State of consensus",
      labels: ["op"],
      collect: (gauge) => {
        for (const [op, value] of this.#told) gauge.set({ op }, value);
      },
    });
    this.#counters = registry.counter({ name: "consensus_scp", help: "Events of consensus", labels: ["op"] });
    this.#durations = registry.histogram({
      name: "consensus_scp_duration",
      help: "Time spent, seconds",
      labels: ["op"],
    });
    this.#pendingTime = registry.histogram({
      name: "pending_value_processing_time",
      help: "Time from a value's submission at this node to its block, seconds",
      buckets: PENDING_TIME_BUCKETS,
    });
    this.#refusals = registry.counter({
      name: "consensus_service_tx_validation_errors",
      help: "Transactions refused, by result",
      labels: ["err"],
    });
  }

  gauge(op: NodeGauge, value: number): void {
    this.#told.set(op, value);
  }

  count(op: NodeCounter, by = 1): void {
    this.#counters.inc({ op }, by);
  }

  /** @param seconds what `op` took */
  duration(op: NodeDuration, seconds: number): void {
    this.#durations.observe({ op }, seconds);
  }

  observePendingTime(seconds: number): void {
    this.#pendingTime.observe(seconds);
  }

  countRefusal(result: string): void {
    this.#refusals.inc({ err: result });
  }

  /** Publishes the figures of the slot under way; when it is a new one, the last of the former as those of the previous slot. */
  publishSlot(slot: SlotFigures): void {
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
