import { number } from "@mobilecoin-ts/ui/format";
import { defineMessages } from "@mobilecoin-ts/ui/i18n";

export const messages = defineMessages("network", {
  title: "Network",
  none: "No nodes are configured for this explorer. Its operator can add them.",
  detail: (nodes: number) =>
    nodes === 1
      ? "A single node creates all blocks."
      : `${number(nodes)} nodes agree on each block. Each node chooses which other nodes it trusts.`,
  graph: "Quorum sets",
  graphHint:
    "A line connects two nodes if either trusts the other. Dashed nodes are unreachable. Select a node to highlight the nodes it trusts.",
  threshold: (node: string, threshold: number, all: number) =>
    `${node} requires agreement from ${number(threshold)} of its ${number(all)} quorum set members`,
  nodes: "Nodes",
  node: "Node",
  state: "Status",
  reachable: "Online",
  unreachable: "Unreachable",
  lastSeen: "last seen",
  notMonitored: "Not monitored",
  behind: "Behind",
  forked: "Forked",
  atBlock: "Latest block",
  phases: {
    nominate: (slot: string) => `Nominating block ${slot}`,
    prepare: (slot: string) => `Preparing block ${slot}`,
    commit: (slot: string) => `Committing to block ${slot}`,
    externalize: (slot: string) => `Decided block ${slot}`,
  },
  quorum: "Quorum set",
  ofThese: (threshold: number, count: number, names: string) =>
    `${number(threshold)} of these ${number(count)}: ${names}`,
  numberedNode: (position: number) => `node ${number(position)}`,
  alone: "This node only",
  ofOthers: (threshold: number, others: number) =>
    `${number(threshold)} of the ${number(others)} other nodes`,
  nestedSet: (text: string) => `(${text})`,
  enclave: "Enclave",
  unknown: "Unknown",
  enclaves: "Enclaves",
  oneEnclave: "All nodes with known attestation evidence run the same enclave.",
  manyEnclaves: (count: number) =>
    `${number(count)} different enclaves are in use. The network may be upgrading.`,
  noEnclaves: "No attestation evidence is available for any node.",
  simulated: "This network uses simulated enclaves",
  simulatedDetail:
    "A simulated enclave hides nothing from its operator, and its attestation evidence proves nothing. Use this network only for testing.",
  measurement: "Measurement",
  runBy: (nodes: number) => (nodes === 1 ? "Used by 1 node" : `Used by ${number(nodes)} nodes`),
  evidenceDetail:
    "A measurement is a hash of the enclave’s code. You can reproduce it by building the enclave from source. This page shows the evidence as reported. Open a block to verify it.",
  signed: "Signatures by block",
  signedDetail: "Column numbers refer to the nodes above.",
  signedBlock: "Block",
  hasSigned: "signed",
  notSigned: "no signature found",
  noSignatures: "No signatures are available. The explorer’s operator can add archives that contain them.",
  older: "Show older blocks",
  signers: "Signing keys",
  signer: "Key",
  first: "First block",
  last: "Last block",
  count: "Blocks",
});
