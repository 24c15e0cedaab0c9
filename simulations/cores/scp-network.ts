/** Runs the product's SCP on a virtual clock, in a full mesh whose nodes all propose the same values. */
import { hash } from "node:crypto";
import {
  type CombineLookups,
  type ConsensusValue,
  combineValues,
  compareConsensusValues,
  decodeConsensusMessage,
  encodeConsensusMessage,
  signConsensusMessage,
  verifyConsensusMessage,
} from "@mobilecoin-ts/consensus";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import {
  compareSequences,
  type Message,
  type NodeEffects,
  ScpNode,
  type ValueRules,
} from "@mobilecoin-ts/scp";
import { defaultThreshold } from "../network/start-network.ts";
import { Machine } from "./machine.ts";

/** The number of slots whose durations are sampled. The leader, and with it the duration, changes from slot to slot. */
const TIMED_SLOTS = 30;
/** The number of slots in each CPU time measurement. */
const COSTED_SLOTS = 3;

type Scp = ScpNode<ConsensusValue>;
type Statement = Message<ConsensusValue>;

/** One slot as the first node sees it, if computation takes no time. */
interface SlotTiming {
  /** The wait before each of the node's statements, in milliseconds. The last statement externalizes the slot. */
  readonly waitsMs: readonly number[];
  /** The number of statements after which the ballot is accepted as prepared, so that block formation can start. */
  readonly preparedAfter: number;
}

export interface ConsensusModel {
  /** The round-trip time to each peer, in milliseconds. */
  readonly peerRttsMs: readonly number[];
  readonly slots: readonly SlotTiming[];
  /** A node's CPU time for SCP and for encoding, signing, decoding and verifying messages, in milliseconds. */
  readonly cpuMs: { readonly perSlot: number; readonly perValue: number };
}

export interface Mesh {
  readonly size: number;
  readonly rttMs: (a: number, b: number) => number;
}

interface MeshNode {
  readonly scp: Scp;
  readonly seed: Uint8Array;
  /** The latest change of each timer. */
  readonly timers: Map<unknown, unknown>;
  /** The messages for later slots. */
  readonly early: Statement[];
  externalized: bigint;
}

export function createHash(text: string): Uint8Array {
  return new Uint8Array(hash("sha256", text, "buffer"));
}

/** Returns `count` distinct transaction hashes that depend only on `label`. */
export function createValues(label: string, count: number): ConsensusValue[] {
  return Array.from({ length: count }, (_, i) => ({ kind: "txHash", hash: createHash(`${label} ${i}`) }));
}

const LOOKUPS: CombineLookups = {
  txOf: (txHash) => ({ txHash, priority: 1n, keyImages: [txHash], outputPublicKeys: [txHash] }),
  mintConfigOf: () => undefined,
};
const RULES: ValueRules<ConsensusValue> = {
  compare: compareConsensusValues,
  isValid: () => true,
  combine: (values) => combineValues(values, LOOKUPS),
};
const PARENT = createHash("parent");

/** Returns the slot durations and the CPU costs of a mesh whose proposals have up to `maxValues` values. */
export async function modelConsensus(mesh: Mesh, maxValues: number): Promise<ConsensusModel> {
  const measure = async (label: string, values: number): Promise<number> =>
    (await new MeshRun(mesh, label, values, COSTED_SLOTS).run()).cpuMs / COSTED_SLOTS;
  // The first two runs also warm up the JIT compiler.
  const { slots } = await new MeshRun(mesh, "timing", 1, TIMED_SLOTS).run();
  await measure("warm-up", maxValues);
  const perSlot = await measure("single", 1);
  const perValue = Math.max(0, (await measure("full", maxValues)) - perSlot) / maxValues;
  const peerRttsMs = Array.from({ length: mesh.size - 1 }, (_, i) => mesh.rttMs(0, i + 1));
  return { peerRttsMs, slots, cpuMs: { perSlot, perValue } };
}

function readThreadMs(): number {
  // This call makes Linux update the thread's time, which otherwise advances only on scheduler ticks.
  process.cpuUsage();
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

/** One run of a mesh. Only the first node encodes and decodes messages, and only its work is measured. */
class MeshRun {
  readonly #clock = new Machine(0);
  readonly #mesh: Mesh;
  readonly #nodes: readonly MeshNode[];
  readonly #proposals: readonly (readonly ConsensusValue[])[];
  readonly #slots: SlotTiming[] = [];
  #waitsMs: number[] = [];
  #preparedAfter: number | undefined;
  #lastStatementAt = 0;
  #cpuMs = 0;

  constructor(mesh: Mesh, label: string, values: number, slots: number) {
    this.#mesh = mesh;
    this.#proposals = Array.from({ length: slots }, (_, slot) => createValues(`${label} ${slot}`, values));
    const seeds = Array.from({ length: mesh.size }, (_, i) => createHash(`key ${i}`));
    const ids = seeds.map((seed, i) => ({
      responderId: `node${i}.example:8443`,
      publicKey: ed25519PublicKey(seed),
    }));
    this.#nodes = ids.map((local, i) => {
      const members = ids.filter((id) => id !== local).map((node) => ({ kind: "node" as const, node }));
      const quorumSet = { threshold: defaultThreshold(mesh.size), members };
      const scp = ScpNode.start({ local, rules: RULES, quorumSet }, 1n);
      return { scp, seed: seeds[i]!, timers: new Map(), early: [], externalized: 0n };
    });
  }

  async run(): Promise<{ readonly slots: readonly SlotTiming[]; readonly cpuMs: number }> {
    for (const i of this.#nodes.keys()) this.#startSlot(i);
    await this.#clock.run();
    return { slots: this.#slots, cpuMs: this.#cpuMs };
  }

  #later(ms: number, action: () => void): void {
    void this.#clock.sleep(ms).then(action);
  }

  #measure<T>(i: number, work: () => T): T {
    if (i !== 0) return work();
    const before = readThreadMs();
    const result = work();
    this.#cpuMs += readThreadMs() - before;
    return result;
  }

  #startSlot(i: number): void {
    const node = this.#nodes[i]!;
    const values = this.#proposals[Number(node.scp.currentSlotIndex) - 1];
    if (values === undefined) return;
    this.#step(i, (scp) => scp.propose(values));
    for (const message of node.early.splice(0)) this.#receive(i, message);
  }

  #receive(i: number, message: Statement): void {
    const node = this.#nodes[i]!;
    if (message.slotIndex > node.scp.currentSlotIndex) node.early.push(message);
    else this.#step(i, (scp) => scp.handle([message]));
  }

  #encode(from: number, message: Statement): Uint8Array {
    return encodeConsensusMessage(signConsensusMessage(message, PARENT, this.#nodes[from]!.seed));
  }

  /** Returns the message as the first node would read it from the network. */
  #transmit(from: number, message: Statement): Statement {
    const payload = this.#encode(from, message);
    return this.#measure(0, () => {
      // A node hashes every payload to recognize duplicates.
      hash("sha256", payload);
      const decoded = decodeConsensusMessage(payload);
      verifyConsensusMessage(decoded);
      return decoded.message;
    });
  }

  #step(i: number, input: (scp: Scp) => NodeEffects<ConsensusValue>): void {
    const node = this.#nodes[i]!;
    const { messages, timers, externalized } = this.#measure(i, () => input(node.scp));
    for (const change of timers) {
      node.timers.set(change.timer, change);
      if (change.kind === "cancel") continue;
      this.#later(change.delayMs, () => {
        if (node.timers.get(change.timer) === change)
          this.#step(i, (scp) => scp.timeout(new Set([change.timer])));
      });
    }
    // Like a real node, send only the highest statement, and externalize each slot once.
    const message = messages.at(-1);
    if (message !== undefined && message.slotIndex > node.externalized) this.#broadcast(i, message);
    if (externalized.length > 0) this.#later(0, () => this.#startSlot(i));
  }

  #broadcast(from: number, message: Statement): void {
    if (message.topic.kind === "externalize") this.#nodes[from]!.externalized = message.slotIndex;
    if (from === 0) {
      this.#measure(0, () => this.#encode(0, message));
      this.#recordStatement(message);
    }
    for (const to of this.#nodes.keys()) {
      if (to === from) continue;
      this.#later(this.#mesh.rttMs(from, to) / 2, () =>
        this.#receive(to, to === 0 ? this.#transmit(from, message) : message),
      );
    }
  }

  #recordStatement({ topic }: Statement): void {
    const count = this.#waitsMs.push(this.#clock.now - this.#lastStatementAt);
    this.#lastStatementAt = this.#clock.now;
    if (topic.kind === "externalize") {
      this.#slots.push({ waitsMs: this.#waitsMs, preparedAfter: this.#preparedAfter ?? count });
      this.#waitsMs = [];
      this.#preparedAfter = undefined;
      return;
    }
    const { b, p } = this.#nodes[0]!.scp.currentState;
    if (p !== undefined && compareSequences(b.values, p.values, compareConsensusValues) === 0)
      this.#preparedAfter ??= count;
  }
}
