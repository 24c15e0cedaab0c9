import type { ScpNodeConfig } from "../node.ts";
import type { ValueRules } from "../slot/config.ts";
import { Liar } from "./byzantine-node.ts";
import { Host, type Packet } from "./host.ts";
import { MemoryDisk } from "./memory-disk.ts";
import { Network } from "./network.ts";
import { Outages } from "./outages.ts";
import { SeededRandom } from "./random.ts";
import { liveNodes, randomTopology } from "./topology.ts";
import { VirtualClock } from "./virtual-clock.ts";
import { VoteAudit } from "./vote-audit.ts";

/** The result of simulating one seed. */
export interface SimulationResult {
  readonly seed: number;
  readonly topology: string;
  /** The number of nodes that must make progress. */
  readonly live: number;
  /** The number of slots that an honest node externalized. */
  readonly slots: number;
  /** The number of messages delivered. */
  readonly messages: number;
  /** The number of slots for which honest nodes externalized different or invalid values. */
  readonly divergences: number;
  /** The number of slots in which an honest node contradicted its own statements (see `VoteAudit`). */
  readonly contradictions: number;
  /** The number of live nodes (see `liveNodes`) that did not reach the last slot in time. */
  readonly stalls: number;
  /** The virtual time at which the simulation ended, in milliseconds. */
  readonly virtualMs: number;
}

export interface SimulationOptions {
  /** Replacement value rules, for testing that the simulator detects faults. */
  readonly rules?: ValueRules<number>;
  /** Makes every crash lose the stored votes, for testing that the simulator detects the resulting forks. */
  readonly losesVotes?: boolean;
}

/** The duration of fault injection. Afterwards, partitions heal, crashed nodes restart and no messages are lost. */
const FAULT_INJECTION_MS = 20_000;
/** The virtual time after fault injection within which every live node must reach the last slot. */
const LIVENESS_TIMEOUT_MS = 600_000;
/** How long safety checks continue after fault injection ends, if the network has no live nodes. */
const WATCH_MS = 30_000;
const SLOTS = 4;
const MAX_VALUES = 100;

export const RULES: ValueRules<number> = {
  compare: (a, b) => a - b,
  isValid: (value) => value > 0,
  combine: (values) => values.slice(0, MAX_VALUES),
};

/** Simulates the network generated from an unsigned 32-bit seed. The same seed always produces the same result. */
export function simulate(seed: number, options: SimulationOptions = {}): SimulationResult {
  const random = new SeededRandom(seed);
  const topology = randomTopology(random);
  const live = liveNodes(topology);
  const rules = options.rules ?? RULES;
  const clock = new VirtualClock();
  const receivers = topology.nodes.map((): ((packet: Packet) => void)[] => []);
  const network = new Network<Packet>(clock, random, (to, packet) => {
    for (const receive of receivers[to] ?? []) receive(packet);
  });
  const externalized = new Map<bigint, string>();
  const diverged = new Set<bigint>();
  const audit = new VoteAudit(rules.compare);
  const outages = new Outages(clock, random, FAULT_INJECTION_MS);
  /** The values proposed for each slot. Wallets resubmit them, so a lost transaction can return. */
  const proposed = new Map<bigint, readonly number[]>();
  const valuesFor = (slotIndex: bigint): readonly number[] => {
    const earlier = proposed.get(slotIndex) ?? [];
    const values = Array.from({ length: random.integer(1, 3) }, () =>
      earlier.length > 0 && random.chance(0.1) ? random.pick(earlier) : random.integer(1, 1_000_000),
    );
    proposed.set(slotIndex, [...earlier, ...values]);
    return values;
  };

  const configOf = (index: number): ScpNodeConfig<number> => {
    const [local, quorumSet] = [topology.nodes[index], topology.quorumSets[index]];
    if (local === undefined || quorumSet === undefined) throw new Error(`no node ${index}`);
    return { local, quorumSet, rules };
  };
  const makeHost = (index: number, peers: readonly number[], honest: boolean) => {
    const host: Host = new Host({
      index,
      config: configOf(index),
      clock,
      random,
      disk: new MemoryDisk(options.losesVotes),
      peers,
      archives: [...topology.nodes.keys()].filter((other) => other !== index),
      relays: topology.relays,
      nodeIdOf: (peer) => configOf(peer).local,
      send: (to, packet) => network.send(index, to, packet),
      valuesFor,
      onSent: (message) => {
        if (honest) audit.record(message);
      },
      onStep: () => outages.step(host),
      onExternalized: (slotIndex, values) => {
        if (!honest) return;
        const text = values.join();
        const known = externalized.get(slotIndex);
        if (known === undefined) externalized.set(slotIndex, text);
        const allowed = values.length > 0 && values.every((value) => value > 0);
        if (!allowed || (known !== undefined && known !== text)) diverged.add(slotIndex);
        outages.appended(host);
      },
    });
    receivers[index]?.push((packet) => host.receive(packet));
    return host;
  };

  const honest: Host[] = [];
  const owed: Host[] = [];
  for (const index of topology.nodes.keys()) {
    if (topology.dead.has(index)) continue;
    const peers = topology.peers[index] ?? [];
    if (!topology.liars.has(index)) {
      const host = makeHost(index, peers, true);
      honest.push(host);
      if (live.has(index)) owed.push(host);
      continue;
    }
    const kind = random.pick(["silent", "equivocates", "invents"] as const);
    if (kind === "equivocates") {
      // Run two well-behaved nodes with the same key, each visible to a different subset of the peers.
      const parts = random.shuffled(peers);
      const cut = random.integer(0, parts.length);
      makeHost(index, parts.slice(0, cut), false);
      makeHost(index, parts.slice(cut), false);
    }
    if (kind !== "silent") {
      const { local, quorumSet } = configOf(index);
      const send = (to: number, packet: Packet) => network.send(index, to, packet);
      const liar = new Liar({ index, local, quorumSet, random, peers, send });
      receivers[index]?.push((packet) => liar.receive(packet));
    }
  }

  network.conditions = {
    maxDelayMs: random.pick([20, 100, 500, 3000]),
    dropped: random.pick([0, 0.05, 0.2]),
    duplicated: random.pick([0, 0.1, 0.3]),
  };
  for (let i = random.integer(0, 3); i > 0; i--) {
    const start = random.integer(0, FAULT_INJECTION_MS - 1);
    const islands = random.integer(2, 3);
    const island = topology.nodes.map(() => random.integer(1, islands));
    clock.after(start, () => network.partition((node) => island[node] ?? 0));
    clock.after(random.integer(start, FAULT_INJECTION_MS), () => network.heal());
  }
  for (let i = random.integer(0, 6); i > 0 && honest.length > 0; i--) outages.plan(honest);
  clock.after(FAULT_INJECTION_MS, () => {
    network.heal();
    network.conditions = { maxDelayMs: 100, dropped: 0, duplicated: 0 };
  });

  // Slots completed during fault injection prove little about liveness, so require more slots after it ends.
  let goal = SLOTS;
  let isStable = false;
  clock.after(FAULT_INJECTION_MS + 1, () => {
    isStable = true;
    goal = Math.max(0, ...honest.map((host) => host.height)) + SLOTS;
  });
  const arrived = () => isStable && owed.length > 0 && owed.every((host) => host.height >= goal);
  const end = FAULT_INJECTION_MS + (owed.length > 0 ? LIVENESS_TIMEOUT_MS : WATCH_MS);
  while (!arrived() && clock.now < end && clock.step());

  return {
    seed,
    topology: topology.name,
    live: live.size,
    slots: externalized.size,
    messages: network.delivered,
    divergences: diverged.size,
    contradictions: audit.contradictions,
    stalls: owed.filter((host) => host.height < goal).length,
    virtualMs: Math.round(clock.now),
  };
}
