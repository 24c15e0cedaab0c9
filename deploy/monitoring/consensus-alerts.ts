import { FAULTS, formatSelection } from "@mobilecoin-ts/operations/health";
import type { AlertGroup } from "./alert.ts";
import { declareAlert } from "./declared-alert.ts";

const gauge = (op: string, labels = "") => `consensus_scp_gauge{op="${op}"${labels}}`;

/** Excludes forked nodes, so that on-call staff get the fork runbook instead of advice that cannot help. */
const UNLESS_FORKED = "unless on (network, instance) consensus_forked == 1";

export const consensusAlerts: AlertGroup = {
  name: "consensus",
  title: "Consensus nodes",
  alerts: [
    {
      name: "ChainHasForked",
      when: "consensus_forked == 1",
      lasting: "0m",
      severity: "critical",
      summary:
        "The chain has forked: {{ $labels.instance }} has different blocks from its peers. Do not restart it",
      todo: "The node has stopped voting, and confirmed payments on one branch will be undone. Keep its ledger and votes, and [recover from the fork](../operators/restarts.md#recover-from-a-fork) with the other operators.",
      example: { 'consensus_forked{instance="a"}': "0x10 1x20" },
      counterexample: {
        'consensus_forked{instance="a"}': "0x40",
        'consensus_peer_block_conflict{instance="a",peer="b:443"}': "1x40",
      },
    },
    {
      name: "PeerHasDifferentBlock",
      when: `consensus_peer_block_conflict == 1 ${UNLESS_FORKED}`,
      lasting: "1m",
      severity: "warning",
      summary: "{{ $labels.peer }} has a different block from {{ $labels.instance }} at the same height",
      todo: "The peer is on another branch or network, so this node tolerates fewer outages. A restart does not help. Contact the peer's operator now, and [recover from the fork](../operators/restarts.md#recover-from-a-fork).",
      example: {
        'consensus_forked{instance="a"}': "0x30",
        'consensus_peer_block_conflict{instance="a",peer="b:443"}': "1x30",
      },
      exampleLabels: ['instance="a",peer="b:443"'],
      counterexample: {
        'consensus_forked{instance="a"}': "1x40",
        'consensus_peer_block_conflict{instance="a",peer="b:443"}': "1x40",
      },
    },
    {
      name: "NodeIsHeldByStoredVotes",
      when: `${formatSelection("consensus_stalled", { cause: "storedVotes" })} == 1 ${UNLESS_FORKED}`,
      lasting: "2m",
      severity: "critical",
      summary: "{{ $labels.instance }} is waiting because of its votes from before a restart",
      todo: "Start every validator, read `waiting_reason` in the node's [status](metrics.md#consensus-node-status), and see [A node waits](../operators/restarts.md#a-node-waits). A restored node needs one new block, so send a payment through another node. **Do not delete the votes**, because that can fork the chain.",
      example: { 'consensus_stalled{instance="a",cause="storedVotes"}': "1x30" },
      counterexample: {
        'consensus_stalled{instance="a",cause="storedVotes"}': "0x40",
        'consensus_stalled{instance="a",cause="pendingValues"}': "1x40",
      },
    },
    {
      name: "NoNewBlocks",
      when: `${gauge("cur_num_pending_values")} > 0 and on (network, instance) changes(${gauge("cur_slot_num")}[5m]) == 0 ${UNLESS_FORKED}`,
      lasting: "2m",
      severity: "critical",
      summary: "{{ $labels.instance }} has pending transactions, but no new block for five minutes",
      todo: "Resolve the nodes' other alerts, and [restore](../operators/restarts.md#restore-a-node) any node that has lost its disk. The network resumes once a quorum can communicate.",
      example: {
        [gauge("cur_num_pending_values", ',instance="a"')]: "3x30",
        [gauge("cur_slot_num", ',instance="a"')]: "9x30",
      },
      counterexample: {
        [gauge("cur_num_pending_values", ',instance="a"')]: "3x40",
        [gauge("cur_slot_num", ',instance="a"')]: "9x40",
        'consensus_forked{instance="a"}': "1x40",
      },
    },
    {
      name: "NodeHasNoQuorum",
      when: FAULTS.noQuorum.promql,
      lasting: "2m",
      severity: "critical",
      summary: "{{ $labels.instance }} cannot reach a quorum, so it cannot confirm transactions",
      todo: "Start or reconnect the peers that `mobilecoin doctor` names, but [restore](../operators/restarts.md#restore-a-node) any that has lost its disk. A peer with a different enclave, fee configuration or message-signing key does not count.",
      example: { [gauge("has_quorum", ',instance="a"')]: "0x30" },
    },
    {
      ...declareAlert("NodeIsBehind"),
      todo: "The node rejects transactions until it catches up. Wait if its log shows a [long sync](../operators/archives.md#the-first-sync). Otherwise, check its disk and the archives in `tx_source_urls`. If its ledger is corrupt, [replace it](../operators/restarts.md#replace-a-ledger).",
      example: {
        [gauge("cur_slot_num", ',instance="a"')]: "100+1x30",
        [gauge("cur_slot_num", ',instance="b"')]: "90x30",
      },
      counterexample: {
        [gauge("cur_slot_num", ',instance="a"')]: "100+1x40",
        [gauge("cur_slot_num", ',instance="b"')]: "90x40",
        'consensus_forked{instance="b"}': "1x40",
      },
    },
    {
      ...declareAlert("NodeRefusesPayments"),
      todo: "Remove the node from the load balancer, and run `mobilecoin doctor` with its admin URI. It is behind, stalled or [waiting](../operators/restarts.md#a-node-waits), or does not know its peers' keys.",
      example: { [gauge("is_serving", ',instance="a"')]: "0x30", 'consensus_forked{instance="a"}': "0x30" },
      counterexample: {
        [gauge("is_serving", ',instance="a"')]: "0x40",
        'consensus_forked{instance="a"}': "1x40",
      },
    },
    {
      name: "PeersHaveUnknownKeys",
      when: `${gauge("peers_with_unknown_keys")} > 0`,
      lasting: "5m",
      severity: "warning",
      summary: "{{ $labels.instance }} does not recognize the signing key of {{ $value }} of its peers",
      todo: "`peers_with_unknown_keys` in the node's [status](metrics.md#consensus-node-status) shows both keys. Ask the peer's operator which is correct, update `network.toml`, and [restart the node](../operators/restarts.md#upgrade-without-downtime).",
      example: { [gauge("peers_with_unknown_keys", ',instance="a"')]: "1x30" },
    },
    {
      name: "NodeIsNearlyFull",
      when: `${gauge("cur_num_pending_values")} > 2400`,
      lasting: "2m",
      severity: "warning",
      summary: "{{ $labels.instance }} has {{ $value }} pending transactions, close to its limit of 3000",
      todo: "If `NoNewBlocks` is firing, resolve it. Otherwise, clients are submitting more than the network can process. A node proposes up to 1000 transactions per block.",
      example: { [gauge("cur_num_pending_values", ',instance="a"')]: "2700x30" },
    },
    {
      name: "PaymentsTakeLong",
      when: "histogram_quantile(0.9, sum by (network, instance, le) (rate(pending_value_processing_time_bucket[10m]))) > 20",
      lasting: "10m",
      severity: "warning",
      summary: "The p90 time from submission to block at {{ $labels.instance }} is over 20 seconds",
      todo: "A node in the quorum is slow, or latency between nodes is high. Compare the nodes' CPU usage, and check the nomination rounds and ballot counter on the consensus dashboard.",
      example: {
        'pending_value_processing_time_bucket{instance="a",le="20"}': "0x40",
        'pending_value_processing_time_bucket{instance="a",le="25"}': "0+5x40",
        'pending_value_processing_time_bucket{instance="a",le="+Inf"}': "0+5x40",
      },
    },
  ],
};
