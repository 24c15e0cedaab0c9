import { type ChildProcess, fork } from "node:child_process";
import { createWriteStream, type WriteStream } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { withNodeMemorySettings } from "@mobilecoin-ts/consensus/memory";
import { CHILD_SIGNAL_FLAGS } from "@mobilecoin-ts/service/internal";
import { DevnetError, type DevnetErrorCode } from "../error.ts";
import type { NetworkPlan, NodePlan } from "../plan/plan-types.ts";
import type { NodeFaults } from "./node-faults.ts";
import type { NodeHost, NodeReply, NodeRequest, NodeStatus } from "./node-host.ts";

/**
 * The node startup timeout, in milliseconds. The timeout is generous because the machine may be busy. If a node fails
 * to start, its error is reported immediately.
 */
const START_TIMEOUT_MS = 180_000;

const CALL_TIMEOUT_MS = 30_000;

type WithoutId<T> = T extends unknown ? Omit<T, "id"> : never;

/** A node that runs in a child process and logs to `node.log` in its directory. */
export class ChildNode implements NodeHost {
  readonly #name: string;
  readonly #child: ChildProcess;
  readonly #waiting = new Map<number, (status: NodeStatus | undefined) => void>();
  /** Resolves to the reason the process exited. */
  readonly #exitReason: Promise<string>;
  #next = 1;

  private constructor(name: string, child: ChildProcess, log: WriteStream) {
    this.#name = name;
    this.#child = child;
    // Ignore log errors: nothing depends on the log, and its directory may be deleted while it is open.
    log.on("error", () => undefined);
    // Output can still arrive after "exit".
    child.once("close", () => log.end());
    this.#exitReason = new Promise((resolve) => {
      const end = (reason: string): void => {
        for (const done of this.#waiting.values()) done(undefined);
        this.#waiting.clear();
        resolve(reason);
      };
      child.once("exit", (code, signal) => end(`its process exited (${signal ?? code})`));
      child.on("error", (error) => {
        if (child.pid === undefined) end(error.message);
      });
    });
    child.on("message", (reply: NodeReply) => {
      if (reply.kind !== "done") return;
      this.#waiting.get(reply.id)?.(reply.status);
      this.#waiting.delete(reply.id);
    });
  }

  /**
   * Starts a node in a child process and waits until it is ready.
   *
   * @throws DevnetError `PortTaken` or `NodeFailed` with the reason the node reported, after its process has exited.
   */
  static async start({ dataDir }: NetworkPlan, node: NodePlan, onExit: () => void): Promise<ChildNode> {
    const entry = fileURLToPath(new URL("./node-process.ts", import.meta.url));
    const { execArgv, env } = withNodeMemorySettings(process);
    // Use a separate process group, so that the network handles Ctrl-C and shuts the nodes down in order.
    const child = fork(entry, [dataDir, node.name], {
      stdio: ["ignore", "pipe", "pipe", "ipc"],
      // Messages contain bigints.
      serialization: "advanced",
      detached: true,
      execArgv: [...CHILD_SIGNAL_FLAGS, ...execArgv],
      env,
    });
    const log = createWriteStream(join(node.folder, "node.log"), { flags: "a" });
    child.stdout?.pipe(log, { end: false });
    child.stderr?.pipe(log, { end: false });
    const host = new ChildNode(node.name, child, log);
    try {
      await host.#ready(node);
    } catch (error) {
      // Stop the node gracefully, because it may still be logging the cause of the failure.
      await host.stop();
      throw error;
    }
    child.once("exit", onExit);
    return host;
  }

  #ready(node: NodePlan): Promise<void> {
    return new Promise<void>((resolve, reject) => {
      const fail = (reason: string, code: DevnetErrorCode = "NodeFailed"): void => {
        const log = join(node.folder, "node.log");
        reject(new DevnetError(code, `${node.name} did not start: ${reason}; see ${log}`));
      };
      const timer = setTimeout(
        () => fail(`no response within ${START_TIMEOUT_MS / 1000} s`),
        START_TIMEOUT_MS,
      );
      this.#exitReason.then((reason) => {
        clearTimeout(timer);
        fail(reason);
      });
      this.#child.on("message", (reply: NodeReply) => {
        if (reply.kind === "ready") {
          clearTimeout(timer);
          resolve();
        }
        if (reply.kind === "failed") fail(reply.message, reply.portTaken ? "PortTaken" : "NodeFailed");
      });
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  async status(): Promise<NodeStatus> {
    const status = await this.#request({ kind: "status" });
    if (status === undefined) throw new DevnetError("NodeUnreachable", `${this.#name} is not responding`);
    return status;
  }

  async cutOff(peers: readonly string[]): Promise<void> {
    await this.#request({ kind: "cutOff", peers });
  }

  async fail(faults: NodeFaults): Promise<void> {
    await this.#request({ kind: "fail", faults });
  }

  async stop(): Promise<void> {
    await Promise.race([this.#request({ kind: "stop" }), this.#exitReason]);
    const killTimer = setTimeout(() => this.#child.kill("SIGKILL"), CALL_TIMEOUT_MS);
    await this.#exitReason;
    clearTimeout(killTimer);
  }

  async kill(): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.#exitReason;
  }

  #request(request: WithoutId<NodeRequest>): Promise<NodeStatus | undefined> {
    const id = this.#next++;
    return new Promise((resolve) => {
      const timer = setTimeout(() => {
        this.#waiting.delete(id);
        resolve(undefined);
      }, CALL_TIMEOUT_MS);
      this.#waiting.set(id, (status) => {
        clearTimeout(timer);
        resolve(status);
      });
      if (!this.#child.connected) return this.#waiting.get(id)?.(undefined);
      this.#child.send({ ...request, id });
    });
  }
}
