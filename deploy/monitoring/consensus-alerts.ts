import { FAULTS } from "../../apps/cli/src/health/faults.ts";
import { formatSelection } from "../../apps/cli/src/health/query.ts";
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
      todo: "The node has stopped voting and rejects transactions, because it cannot form a quorum without the peers that differ. A restart does not help, and confirmed payments on one branch will be undone. Keep its ledger and votes, contact the other operators, and follow [Recover from a fork](restarts.md#recover-from-a-fork).",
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
      todo: "The peer is on another branch or has another network's ledger. This node keeps voting, but tolerates fewer outages. `block_conflicts` in its [status](monitoring.md#consensus-node-status) shows both ids. Contact the peer's operator now, and follow [Recover from a fork](restarts.md#recover-from-a-fork) together. Restarting either node does not help.",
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
      todo: "The node needs peers that are down, blocks that it cannot fetch, or its earlier settings. After a [restore](restarts.md#restore-a-node), it needs one new block, so send a payment through another node. Start every validator, read `waiting_reason` in the node's [status](monitoring.md#consensus-node-status), and see [A node waits](restarts.md#a-node-waits). Another restart with the same settings does not help. **Do not delete the votes**, because that can fork the chain.",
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
      todo: "The nodes cannot reach a quorum. Find out which nodes are down or behind (`ServerIsDown`, `NodeIsBehind`), and check whether `PeersHaveUnknownKeys`, `PeerHasDifferentBlock` or `NodeIsHeldByStoredVotes` is firing. If a node has lost its disk, [restore it](restarts.md#restore-a-node). The network resumes automatically once a quorum of nodes can communicate.",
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
      todo: "`consensus_peer_reachable` and `mobilecoin doctor` show which peers are not responding. Start them, or repair the connection to their peer ports. If a peer has lost its disk, [restore it](restarts.md#restore-a-node). A peer with a different enclave, fee configuration or message-signing key also does not count. The node serves again automatically once enough peers respond.",
      example: { [gauge("has_quorum", ',instance="a"')]: "0x30" },
    },
    {
      ...declareAlert("NodeIsBehind"),
      todo: "The node rejects transactions until it has caught up from the archives in its `tx_source_urls`. Its height does not move during a [long sync](archives.md#the-first-sync), so wait if its log shows progress. Otherwise, check that those archives are reachable, that the node's disk is healthy, and whether `ArchiveIsBehind` is firing. If the ledger is corrupt, [replace it](restarts.md#replace-a-ledger).",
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
      todo: "The node is behind the network, consensus is stalled, or the network is advancing under keys that the node does not know. Remove it from the load balancer, unless health checks have already done so, and run `mobilecoin doctor` with its admin URI. If it has just restarted, it may be [waiting because of its stored votes](restarts.md#a-node-waits).",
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
      todo: "A peer signs its messages with a different key from the one in `network.toml`, so the node ignores them. `mobilecoin admin-http-gateway` shows both keys in `status`, under `peers_with_unknown_keys`. Ask the peer's operator which key is correct, update the file and [restart the node](restarts.md#upgrade-without-downtime).",
      example: { [gauge("peers_with_unknown_keys", ',instance="a"')]: "1x30" },
    },
    {
      name: "NodeIsNearlyFull",
      when: `${gauge("cur_num_pending_values")} > 2400`,
      lasting: "2m",
      severity: "warning",
      summary: "{{ $labels.instance }} has {{ $value }} pending transactions, close to its limit of 3000",
      todo: "A node proposes up to 1000 transactions per block. If blocks are being produced but the backlog does not shrink, clients are submitting transactions faster than the network can process them. If no blocks are being produced, see `NoNewBlocks`.",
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
