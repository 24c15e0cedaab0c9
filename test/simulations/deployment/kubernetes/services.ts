import { connect, createServer } from "node:net";
import { pipeline } from "node:stream";
import { type Manifest, type ManifestOf, ofKind } from "../../../testkit/kubernetes/manifests.ts";
import { type Client, isAllowed } from "../../../testkit/kubernetes/network-policy.ts";
import { matches } from "../../../testkit/kubernetes/pod-schema.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import type { Pod } from "./pod.ts";

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/**
 * Routes connections to pods, in place of cluster DNS, kube-proxy and the network plugin. Every name resolves to a relay
 * in this process, which applies readiness and the NetworkPolicies.
 */
export class Services {
  readonly #sandbox: Sandbox;
  readonly #objects: readonly Manifest[];
  readonly #pods: readonly Pod[];

  /** The cluster keeps adding to both arrays. */
  constructor(sandbox: Sandbox, objects: readonly Manifest[], pods: readonly Pod[]) {
    this.#sandbox = sandbox;
    this.#objects = objects;
    this.#pods = pods;
  }

  /** Makes a Service reachable by its names. A headless Service also names each pod of its StatefulSet. */
  expose({ metadata: { name, namespace }, spec }: ManifestOf<"Service">): void {
    const relay = (host: string, pod?: string): void => {
      const names = ["", `.${namespace}`, `.${namespace}.svc`, `.${namespace}.svc.cluster.local`];
      const address = this.#sandbox.network.addLocalAddress(names.map((suffix) => host + suffix));
      for (const port of spec.ports) this.#relay({ host: address, port: port.port }, name, port.name, pod);
    };
    relay(name);
    if (spec.clusterIP !== "None") return;
    for (const set of ofKind(this.#objects, "StatefulSet").filter((own) => own.spec.serviceName === name)) {
      for (let index = 0; index < set.spec.replicas; index++) {
        relay(`${set.metadata.name}-${index}.${name}`, `${set.metadata.name}-${index}`);
      }
    }
  }

  /**
   * Returns the endpoints behind a Service's port, keyed by pod name. Fails the test if the port does not exist or a
   * NetworkPolicy would drop the client's connection.
   */
  endpoints(client: Client, service: string, portName: string): Map<string, Endpoint> {
    const endpoints = new Map<string, Endpoint>();
    const reject = (reason: string) => {
      this.#sandbox.fail(
        new Error(`${JSON.stringify(client)} cannot reach ${service}:${portName}: ${reason}`),
      );
      return endpoints;
    };
    const spec = this.#find(service)?.spec;
    const target = spec?.ports.find(({ name }) => name === portName)?.targetPort;
    if (spec === undefined || target === undefined) return reject("no Service has this port");
    for (const pod of this.#pods) {
      if (!matches({ matchLabels: spec.selector, matchExpressions: [] }, pod.labels)) continue;
      const port = pod.ports.find(({ name, containerPort }) => target === name || target === containerPort);
      if (port === undefined) return reject(`${pod.name} has no port ${target}`);
      if (!isAllowed(this.#objects, client, pod.labels, port)) return reject("no NetworkPolicy allows it");
      if (pod.isReady || spec.publishNotReadyAddresses)
        endpoints.set(pod.name, { host: pod.address, port: port.containerPort });
    }
    return endpoints;
  }

  /** Returns the name of the cookie that keeps a client of the Service on one pod. */
  cookieOf(service: string): string | undefined {
    return this.#find(service)?.metadata.annotations?.["haproxy.org/cookie-persistence"];
  }

  #find(service: string): ManifestOf<"Service"> | undefined {
    return ofKind(this.#objects, "Service").find(({ metadata }) => metadata.name === service);
  }

  #relay(listen: Endpoint, service: string, port: string, pod: string | undefined): void {
    createServer({ noDelay: true }, (socket) => {
      // A connection that the client has already reset has no address, so no policy can be applied to it.
      if (socket.remoteAddress === undefined) {
        socket.destroy();
        return;
      }
      const labels = this.#pods.find(({ address }) => address === socket.remoteAddress)?.labels ?? {};
      const endpoints = this.endpoints({ labels }, service, port);
      const endpoint = pod === undefined ? endpoints.values().next().value : endpoints.get(pod);
      if (endpoint === undefined) socket.resetAndDestroy();
      else pipeline(socket, connect({ ...endpoint, noDelay: true }), socket, () => socket.destroy());
    }).listen(listen);
  }
}
