import type { NodeId } from "@mobilecoin-ts/wire";
import { isSatisfied } from "../quorum-search.ts";
import { nodeKey, type QuorumSet } from "../quorum-set.ts";
import type { SeededRandom } from "./random.ts";

/** A simulated network's quorum sets, connections and faulty nodes. */
export interface Topology {
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** The quorum set of each node. */
  readonly quorumSets: readonly QuorumSet[];
  /** The peers to which each node sends statements. If the network is not a full mesh, `relays` is set. */
  readonly peers: readonly (readonly number[])[];
  /**
   * Whether nodes relay each statement to all peers except the node that issued it and the node that delivered it (04
   * section 2.8).
   */
  readonly relays: boolean;
  /** The Byzantine nodes. Any two quorums still share an honest node, even if the Byzantine nodes agree with both. */
  readonly liars: ReadonlySet<number>;
  /** The nodes that never start. */
  readonly dead: ReadonlySet<number>;
}

/**
 * Returns a random topology. Large networks are generated rarely, because simulating a large network costs as much as
 * simulating a hundred small ones.
 */
export function randomTopology(random: SeededRandom): Topology {
  const roll = random.unit();
  if (roll < 0.3) return mesh(random, random.integer(1, 7), "twoThirds");
  if (roll < 0.45) return mesh(random, random.integer(2, 7), "majority");
  if (roll < 0.6) return withFewLinks(random, mesh(random, random.integer(4, 9), "twoThirds"));
  if (roll < 0.68) return cycle(random, random.integer(2, 6));
  if (roll < 0.76) return lineOfThree(random);
  if (roll < 0.82) return ring(random, "both ways");
  if (roll < 0.88) return ring(random, "one way");
  if (roll < 0.93) return hierarchy(random, 3, 3);
  if (roll < 0.96) return mesh(random, random.integer(8, 13), "twoThirds");
  if (roll < 0.98) return hierarchy(random, 4, 4);
  return roll < 0.99 ? hierarchy(random, 5, 5) : mesh(random, random.integer(20, 25), "twoThirds");
}

/**
 * Returns the nodes that must make progress: the largest set of running honest nodes that satisfy each other's quorum
 * sets. It is empty if the dead and Byzantine nodes together can block progress.
 */
export function liveNodes({ nodes, quorumSets, liars, dead }: Topology): ReadonlySet<number> {
  const live = new Map(
    nodes.map((node, i) => [nodeKey(node), i] as const).filter(([, i]) => !liars.has(i) && !dead.has(i)),
  );
  for (let before = -1; before !== live.size;) {
    before = live.size;
    for (const [key, i] of live) {
      if (!isSatisfied(quorumSets[i] as QuorumSet, (other) => live.has(other))) live.delete(key);
    }
  }
  return new Set(live.values());
}

export function randomNodes(random: SeededRandom, count: number): NodeId[] {
  return Array.from({ length: count }, (_, i) => ({
    responderId: `node${i}.test:8443`,
    publicKey: Uint8Array.from({ length: 32 }, () => random.integer(0, 255)),
  }));
}

export const setOf = (threshold: number, nodes: readonly NodeId[]): QuorumSet => ({
  threshold,
  members: nodes.map((node) => ({ kind: "node", node })),
});

const allOf = (nodes: readonly NodeId[]) =>
  nodes.map((_, i) => [...nodes.keys()].filter((other) => other !== i));

const NO_NODES: ReadonlySet<number> = new Set();

/**
 * Returns a mesh in which each node requires a threshold of all other nodes, like the reference's dense3 and dense5.
 */
function mesh(random: SeededRandom, size: number, kind: "twoThirds" | "majority"): Topology {
  const nodes = randomNodes(random, size);
  const quorum = Math.floor(kind === "majority" ? size / 2 : (2 * size) / 3) + 1;
  const quorumSize = Math.min(quorum, size);
  const spare = size - quorumSize;
  const liars = random.integer(0, Math.min(spare, 2 * quorumSize - size - 1));
  // Occasionally mark one more node as dead than the network tolerates, to check that it stays safe when it cannot make
  // progress.
  const tooMany = size > 1 && random.chance(0.04) ? 1 : 0;
  const dead = tooMany === 1 ? spare - liars + 1 : random.integer(0, spare - liars);
  const order = random.shuffled(nodes.map((_, i) => i));
  return {
    name: `mesh ${size}, quorum ${quorumSize}`,
    nodes,
    quorumSets: nodes.map((node) =>
      setOf(
        quorumSize - 1,
        nodes.filter((other) => other !== node),
      ),
    ),
    peers: allOf(nodes),
    relays: size < 6 && random.chance(0.2),
    liars: new Set(order.slice(0, liars)),
    dead: new Set(order.slice(liars, liars + dead)),
  };
}

/** Removes most links. The running honest nodes stay connected to each other without relying on Byzantine nodes. */
function withFewLinks(random: SeededRandom, topology: Topology): Topology {
  const { nodes, liars, dead } = topology;
  const links = nodes.map(() => new Set<number>());
  const link = (a: number, b: number) => {
    if (a === b) return;
    links[a]?.add(b);
    links[b]?.add(a);
  };
  const reliable = random.shuffled([...nodes.keys()].filter((i) => !liars.has(i) && !dead.has(i)));
  for (const [i, node] of reliable.entries())
    if (i > 0) link(node, reliable[random.integer(0, i - 1)] as number);
  for (const i of nodes.keys()) link(i, random.integer(0, nodes.length - 1));
  return {
    ...topology,
    name: `sparse ${topology.name}`,
    peers: links.map((peers) => [...peers]),
    relays: true,
  };
}

/** Returns a cycle in which each node trusts only the next one, so every node must be running and honest. */
function cycle(random: SeededRandom, size: number): Topology {
  const nodes = randomNodes(random, size);
  return {
    name: `cycle ${size}`,
    nodes,
    quorumSets: nodes.map((_, i) => setOf(1, [nodes[(i + 1) % size] as NodeId])),
    peers: allOf(nodes),
    relays: false,
    liars: NO_NODES,
    dead: NO_NODES,
  };
}

/** Returns ring5 or ring5b from 04 section 2.17: a cycle whose nodes send to both neighbors or only to the next one. */
function ring(random: SeededRandom, kind: "both ways" | "one way"): Topology {
  const size = 5;
  const next = (i: number) => (i + 1) % size;
  const previous = (i: number) => (i + size - 1) % size;
  return {
    ...cycle(random, size),
    name: kind === "one way" ? "ring5b" : "ring5",
    peers: Array.from({ length: size }, (_, i) => (kind === "one way" ? [next(i)] : [previous(i), next(i)])),
    relays: true,
  };
}

/** Returns a-b-c from 04 section 2.17: each node requires both others, and the outer nodes communicate through b. */
function lineOfThree(random: SeededRandom): Topology {
  const nodes = randomNodes(random, 3);
  return {
    name: "a-b-c",
    nodes,
    quorumSets: nodes.map((node) =>
      setOf(
        2,
        nodes.filter((other) => other !== node),
      ),
    ),
    peers: [[1], [0, 2], [1]],
    relays: true,
    liars: NO_NODES,
    dead: NO_NODES,
  };
}

/**
 * Returns a hierarchy that requires all but one group, and all but one node per group. As in the reference, a node is
 * listed in its own group.
 */
function hierarchy(random: SeededRandom, groups: number, size: number): Topology {
  const nodes = randomNodes(random, groups * size);
  const members = Array.from({ length: groups }, (_, g) => nodes.slice(g * size, (g + 1) * size));
  const quorumSet: QuorumSet = {
    threshold: groups - 1,
    members: members.map((group) => ({ kind: "innerSet", set: setOf(size - 1, group) })),
  };
  // Two quorums share size - 2 nodes of a group. In groups of three that is a single node, which must not be Byzantine.
  const mayLie = size > 3;
  const liars = new Set<number>();
  const dead = new Set<number>();
  for (let group = 0; group < groups; group++) {
    const fallible = group * size + random.integer(0, size - 1);
    if (mayLie && random.chance(0.4)) liars.add(fallible);
    else if (random.chance(0.4)) dead.add(fallible);
  }
  return {
    name: `${groups} groups of ${size}`,
    nodes,
    quorumSets: nodes.map(() => quorumSet),
    peers: allOf(nodes),
    relays: false,
    liars,
    dead,
  };
}
