/** Measures how long honest nodes take to decide a slot in which one of them stops permanently (ADR 0005). */
import type { NodeId } from "@mobilecoin-ts/wire";
import { nodeKey } from "../quorum-set.ts";
import { nextLeader } from "../slot/leader-election.ts";
import { Host } from "./host.ts";
import { MemoryDisk } from "./memory-disk.ts";
import { SeededRandom } from "./random.ts";
import { RULES } from "./simulation.ts";
import { randomNodes, setOf } from "./topology.ts";
import { VirtualClock } from "./virtual-clock.ts";

export interface CrashScenario {
  /** The number of nodes. Two thirds of them are a quorum. */
  readonly size: number;
  /** The number of surviving nodes that count votes as the reference does. */
  readonly referencePeers: number;
}

/** The virtual seconds from the crash until every survivor has the block. They are infinite if a survivor never gets it. */
export interface RecoveryTimes {
  readonly median: number;
  readonly p99: number;
  readonly longest: number;
  /** The number of slots that took so long that a real node would report a stall. */
  readonly stalls: number;
}

/** The longest time for a message to reach a loaded node and be processed. The shortest is half of it. */
const STEP_MS = 700;
const STALL_SECONDS = 30;
const GIVE_UP_MS = 300_000;

/** Simulates one slot for each seed from 1 to `seeds`, and returns the times. Throws if the nodes decide different values. */
export function measureCrashRecovery(scenario: CrashScenario, seeds: number): RecoveryTimes {
  const times = Array.from({ length: seeds }, (_, i) => simulateCrash(i + 1, scenario)).sort((a, b) => a - b);
  const findPercentile = (percent: number) => times[Math.ceil((percent * seeds) / 100) - 1] ?? Number.NaN;
  return {
    median: findPercentile(50),
    p99: findPercentile(99),
    longest: findPercentile(100),
    stalls: times.filter((seconds) => seconds > STALL_SECONDS).length,
  };
}

function simulateCrash(seed: number, { size, referencePeers }: CrashScenario): number {
  const random = new SeededRandom(seed);
  const clock = new VirtualClock();
  const nodes = randomNodes(random, size);
  const listOthers = (node: NodeId) => nodes.filter((other) => other !== node);
  const buildQuorumSet = (node: NodeId) => setOf(Math.ceil((2 * size) / 3) - 1, listOthers(node));

  const anyNode = random.pick(nodes);
  const leader = nextLeader(anyNode, buildQuorumSet(anyNode), 1n, 1, new Set());
  const victim = random.pick([anyNode, ...nodes.filter((node) => nodeKey(node) === leader)]);
  const references = random.shuffled(listOthers(victim)).slice(0, referencePeers);
  const laggard = random.chance(0.25) ? random.pick(listOthers(victim)) : undefined;

  // A slot takes about seven statements, each with a write and one message per peer.
  let stepsLeft = random.integer(0, 7 * size);
  let crashedAt = Number.POSITIVE_INFINITY;
  const crash = () => {
    hosts[nodes.indexOf(victim)]?.crash();
    crashedAt = clock.now;
  };
  const decisions = new Set<string>();
  const hosts = nodes.map((local, index): Host => {
    const peers = [...nodes.keys()].filter((peer) => peer !== index);
    return new Host({
      index,
      config: {
        local,
        quorumSet: buildQuorumSet(local),
        rules: RULES,
        countsAsReference: references.includes(local),
      },
      clock,
      random,
      disk: new MemoryDisk(),
      peers,
      archives: peers,
      relays: false,
      nodeIdOf: (peer) => nodes[peer] as NodeId,
      send: (to, packet) => {
        const longestMs = nodes[to] === laggard ? 2 * STEP_MS : STEP_MS;
        clock.after((longestMs * (1 + random.unit())) / 2, () => hosts[to]?.receive(packet));
      },
      valuesFor: (slotIndex) => (slotIndex === 1n ? [index + 1] : []),
      onSent: () => {},
      onStep: () => {
        if (local === victim && stepsLeft-- === 0) crash();
      },
      onExternalized: (_, values) => {
        if (decisions.add(values.join()).size > 1) throw new Error(`seed ${seed} forks ${size} nodes`);
        if (local === victim) crash();
      },
    });
  });

  const isDecided = () => hosts.every((host) => !host.up || host.height > 0);
  while (!isDecided() && clock.now < GIVE_UP_MS && clock.step());
  return isDecided() ? (clock.now - crashedAt) / 1000 : Number.POSITIVE_INFINITY;
}
