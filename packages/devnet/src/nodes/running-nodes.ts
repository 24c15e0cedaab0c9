import { join } from "node:path";
import { isPortTaken } from "@mobilecoin-ts/service/ports";
import { DevnetError } from "../error.ts";
import type { NetworkPlan, NodePlan } from "../plan/plan-types.ts";
import { ChildNode } from "./child-node.ts";
import type { NodeHost } from "./node-host.ts";
import { runNode } from "./run-node.ts";

export interface RunningNodesOptions {
  /** Whether each node runs in a child process instead of this one. */
  readonly processes: boolean;
  /** Called when a node stops unexpectedly. */
  readonly onFailure: (node: string, error: unknown) => void;
}

/** Tracks the running nodes of a network. A node must finish shutting down before it restarts. */
export class RunningNodes {
  readonly #options: RunningNodesOptions;
  readonly #hosts = new Map<string, NodeHost>();
  readonly #starting = new Map<string, Promise<void>>();
  readonly #stopping = new Map<string, Promise<void>>();

  constructor(options: RunningNodesOptions) {
    this.#options = options;
  }

  get(name: string): NodeHost | undefined {
    return this.#hosts.get(name);
  }

  /**
   * Starts all nodes of a network. If any node fails to start, none is left running.
   *
   * @throws DevnetError `PortTaken` if port conflicts were the only failures, and otherwise `NodeFailed`.
   */
  async startAll(plan: NetworkPlan): Promise<void> {
    const started = await Promise.allSettled(plan.nodes.map((node) => this.start(plan, node)));
    const failures = started.flatMap((result) => (result.status === "rejected" ? [result.reason] : []));
    if (failures.length === 0) return;
    await this.stopAll();
    throw failures.find((error) => !isTaken(error)) ?? failures[0];
  }

  /**
   * Starts a node. If startup fails, no part of it is left running.
   *
   * @throws DevnetError `NoNode` if it is already running, or `PortTaken` or `NodeFailed` with the reason.
   */
  async start(plan: NetworkPlan, node: NodePlan): Promise<void> {
    const { name } = node;
    if (this.#hosts.has(name) || this.#starting.has(name)) {
      throw new DevnetError("NoNode", `${name} is already running`);
    }
    const started = this.#startNode(plan, node).finally(() => this.#starting.delete(name));
    this.#starting.set(name, started);
    return started;
  }

  async #startNode(plan: NetworkPlan, node: NodePlan): Promise<void> {
    await this.#stopping.get(node.name);
    this.#hosts.set(node.name, await this.#launch(plan, node));
  }

  async #launch(plan: NetworkPlan, node: NodePlan): Promise<NodeHost> {
    if (this.#options.processes) {
      const child = await ChildNode.start(plan, node, () => {
        if (this.#hosts.get(node.name) !== child) return;
        const reason = `its process exited; see ${join(node.folder, "node.log")}`;
        this.#failed(node.name, new DevnetError("NodeFailed", reason));
      });
      return child;
    }
    try {
      return await runNode(plan, node, (error) => this.#failed(node.name, error));
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      const code = isPortTaken(cause) ? "PortTaken" : "NodeFailed";
      throw new DevnetError(code, `${node.name} did not start: ${reason}`, cause);
    }
  }

  #failed(name: string, error: unknown): void {
    if (!this.#hosts.has(name)) return;
    void this.end(name, "stop").catch(() => undefined);
    this.#options.onFailure(name, error);
  }

  /** Stops a running node gracefully, or kills it. */
  end(name: string, mode: "stop" | "kill"): Promise<void> {
    const host = this.#hosts.get(name);
    this.#hosts.delete(name);
    const ended = (host?.[mode]() ?? Promise.resolve()).finally(() => this.#stopping.delete(name));
    this.#stopping.set(
      name,
      ended.catch(() => undefined),
    );
    return ended;
  }

  /** Stops all nodes, including those still starting, and waits for those already stopping. */
  async stopAll(): Promise<void> {
    await Promise.allSettled(this.#starting.values());
    const names = [...this.#hosts.keys()];
    await Promise.allSettled([...names.map((name) => this.end(name, "stop")), ...this.#stopping.values()]);
  }
}

function isTaken(error: unknown): boolean {
  return error instanceof DevnetError && error.code === "PortTaken";
}
