import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type ContainerSpec,
  containersOf,
  type Labels,
  type PodTemplate,
  type Probe,
} from "../../../testkit/kubernetes/pod-schema.ts";
import type { Image } from "../images/image.ts";
import { Container } from "../sandbox/container.ts";
import type { Host } from "../sandbox/network.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { passes } from "./probe.ts";
import { expand, type Storage } from "./storage.ts";

/** The interval of a probe that has not succeeded yet. It is shorter than in the manifests, to save time. */
const FAILING_PROBE_MS = 1_000;

/** The parts of the cluster that a pod needs in order to run. */
export interface Kubelet {
  readonly sandbox: Sandbox;
  readonly storage: Storage;
  image(name: string): Image;
  /** Replacement values for variables that a container sets. */
  readonly overrides: Map<string, string>;
}

interface Running {
  readonly spec: ContainerSpec;
  readonly container: Container;
  isReady: boolean;
}

/** A pod. Unlike Kubernetes, it never restarts a container: an unexpected exit fails the test. */
export class Pod {
  readonly name: string;
  readonly labels: Labels;
  readonly #kubelet: Kubelet;
  readonly #template: PodTemplate;
  readonly #host: Host;
  #volumes = new Map<string, ReturnType<Storage["provide"]>>();
  #running: Running[] = [];
  #hasStarted = false;

  constructor(kubelet: Kubelet, name: string, template: PodTemplate, host: Host) {
    this.name = name;
    this.labels = template.metadata.labels;
    this.#kubelet = kubelet;
    this.#template = template;
    this.#host = host;
  }

  get address(): string {
    return this.#host.address;
  }

  get isReady(): boolean {
    return this.#hasStarted && this.#running.every(({ isReady }) => isReady);
  }

  /** Returns the number of a named container port, or undefined if the pod has no such port. */
  port(name: string): number | undefined {
    return this.ports.find((port) => port.name === name)?.containerPort;
  }

  /** The ports of all containers. */
  get ports(): { readonly name: string; readonly containerPort: number }[] {
    return containersOf(this.#template).flatMap((container) => container.ports);
  }

  /** Runs the init containers in order, then starts the main containers. A job's containers run to completion. */
  async start(): Promise<void> {
    const { initContainers, containers, volumes, restartPolicy } = this.#template.spec;
    this.#volumes = new Map(volumes.map((volume) => [volume.name, this.#kubelet.storage.provide(volume)]));
    const run = (spec: ContainerSpec, isServer: boolean) =>
      isServer ? this.#serve(spec) : this.#create(spec).succeeded();
    for (const spec of initContainers) await run(spec, spec.restartPolicy === "Always");
    await Promise.all(containers.map((spec) => run(spec, restartPolicy === undefined)));
    this.#hasStarted = true;
  }

  /** Stops the containers in reverse order, so that sidecars stop last. Throws unless each exits with status 0. */
  async stop(): Promise<void> {
    this.#hasStarted = false;
    const running = this.#running;
    this.#running = [];
    for (const { container } of running.toReversed()) await container.stop();
  }

  /** Runs a command in the pod's first main container and returns its output. */
  exec(command: readonly string[]): Promise<string> {
    const main = this.#running.find(({ spec }) => spec === this.#template.spec.containers[0]);
    if (main === undefined) throw new Error(`${this.name} is not running`);
    return main.container.exec(command);
  }

  /** Runs one kind of probe now, and returns the names of the containers that fail it. */
  async failing(kind: "livenessProbe" | "readinessProbe"): Promise<string[]> {
    const failing: string[] = [];
    for (const { spec, container } of this.#running) {
      if (!(await this.#passes(spec[kind], container))) failing.push(container.name);
    }
    return failing;
  }

  #passes(probe: Probe | undefined, container: Container): Promise<boolean> | boolean {
    return probe === undefined || passes(probe, this.address, container);
  }

  /** Starts a long-running container and waits for its startup probe. */
  async #serve(spec: ContainerSpec): Promise<void> {
    const running: Running = { spec, container: this.#create(spec).keepRunning(), isReady: false };
    this.#running.push(running);
    while (!(await this.#passes(spec.startupProbe, running.container))) await sleep(FAILING_PROBE_MS);
    void this.#trackReadiness(running);
  }

  async #trackReadiness(running: Running): Promise<void> {
    const { spec, container } = running;
    while (this.#running.includes(running)) {
      running.isReady = await this.#passes(spec.readinessProbe, container);
      if (spec.readinessProbe === undefined) return;
      await sleep(running.isReady ? spec.readinessProbe.periodSeconds * 1000 : FAILING_PROBE_MS);
    }
  }

  #create(spec: ContainerSpec): Container {
    const { sandbox, storage, overrides } = this.#kubelet;
    const { securityContext, shareProcessNamespace } = this.#template.spec;
    const image = this.#kubelet.image(spec.image);
    const env = storage.environment(this.name, spec);
    for (const [name, value] of overrides) if (name in env) env[name] = value;
    const command = [
      ...(spec.command ?? image.entrypoint),
      ...(spec.args ?? (spec.command === undefined ? image.cmd : [])),
    ];
    const mounts = spec.volumeMounts.map(({ name, mountPath, subPath, readOnly }) => {
      const volume = this.#volumes.get(name);
      if (volume === undefined) throw new Error(`${this.name} has no volume ${name}`);
      const source = join(volume.source, subPath);
      if (volume.isWritable) mkdirSync(source, { recursive: true });
      return { source, target: mountPath, isWritable: volume.isWritable && !readOnly };
    });
    return new Container(sandbox, {
      name: `${this.name}/${spec.name}`,
      image,
      command: command.map((word) => expand(word, env)),
      env,
      mounts,
      user: securityContext.runAsUser,
      group: securityContext.runAsGroup,
      workingDirectory: image.workingDirectory,
      isRootReadOnly: spec.securityContext?.readOnlyRootFilesystem ?? false,
      net: this.#host.net,
      pid: shareProcessNamespace ? this.#host.pid : undefined,
    });
  }
}
