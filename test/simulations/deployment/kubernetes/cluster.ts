import { type Manifest, type ManifestOf, ofKind } from "../../../testkit/kubernetes/manifests.ts";
import type { PodTemplate } from "../../../testkit/kubernetes/pod-schema.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { IngressController } from "./ingress.ts";
import { type Kubelet, Pod } from "./pod.ts";
import { Services } from "./services.ts";

/** The control plane of a cluster with one namespace. It turns manifests into pods, Services and Ingresses. */
export class Cluster {
  /** The pods of all workloads. A job's pod counts as ready once it has succeeded. */
  readonly pods: Pod[] = [];
  readonly kubelet: Kubelet;
  readonly #sandbox: Sandbox;
  readonly #objects: Manifest[] = [];
  /** The pods of each workload, and each single pod, keyed by `kind/name` in lowercase. */
  readonly #workloads = new Map<string, Pod[]>();
  readonly #services: Services;
  readonly #ingress: IngressController;

  constructor(kubelet: Kubelet, ingressNamespace: string) {
    const { sandbox, storage } = kubelet;
    this.kubelet = kubelet;
    this.#sandbox = sandbox;
    this.#services = new Services(sandbox, this.#objects, this.pods);
    this.#ingress = new IngressController(sandbox, this.#services, storage, ingressNamespace);
  }

  /** Creates the objects. Their pods start in the background, after all of their names resolve. */
  async apply(objects: readonly Manifest[]): Promise<void> {
    this.#objects.push(...objects);
    for (const object of objects) {
      if (object.kind === "PersistentVolumeClaim") this.kubelet.storage.addClaim(object.metadata.name);
      else if (object.kind === "Service") this.#services.expose(object);
      else if (object.kind === "Ingress") this.#ingress.expose(object);
    }
    for (const object of objects) {
      if (object.kind === "Job")
        await this.#addWorkload("job", object.metadata.name, 1, () => object.spec.template);
      else if (object.kind === "Deployment" || object.kind === "StatefulSet") {
        const template = (pod: string) =>
          object.kind === "StatefulSet" ? this.#withClaims(object, pod) : object.spec.template;
        await this.#addWorkload(
          object.kind.toLowerCase(),
          object.metadata.name,
          object.spec.replicas,
          template,
        );
      }
    }
  }

  /** Starts a job from a CronJob's template. */
  async runCronJob(cronJob: string, job: string): Promise<void> {
    const found = ofKind(this.#objects, "CronJob").find(({ metadata }) => metadata.name === cronJob);
    if (found === undefined) throw new Error(`the CronJob ${cronJob} does not exist`);
    await this.#addWorkload("job", job, 1, () => found.spec.jobTemplate.spec.template);
  }

  /** Waits until the pods of a workload (`kind/name`), or of all workloads of a kind, are ready. */
  async waitFor(target: string): Promise<void> {
    const workloads = [...this.#workloads].filter(([key]) => key === target || key.startsWith(`${target}/`));
    if (workloads.length === 0) throw new Error(`${target} does not exist`);
    for (const [key, pods] of workloads) {
      await this.#sandbox.eventually(() => {
        if (!pods.every(({ isReady }) => isReady)) throw new Error(`${key} is not ready`);
      });
      this.#sandbox.progress(`${key} is ready`);
    }
  }

  /** Waits as `kubectl rollout status` does, which rejects a StatefulSet that has no rolling updates. */
  async waitForRollout(target: string): Promise<void> {
    for (const { metadata, spec } of ofKind(this.#objects, "StatefulSet")) {
      const isSelected = ["statefulset", `statefulset/${metadata.name}`].includes(target);
      if (isSelected && spec.updateStrategy !== undefined)
        throw new Error(`${metadata.name} has no rollout status`);
    }
    await this.waitFor(target);
  }

  /** @throws Error if the pod does not exist. */
  pod(name: string): Pod {
    const pod = this.pods.find((candidate) => candidate.name === name);
    if (pod === undefined) throw new Error(`the pod ${name} does not exist`);
    return pod;
  }

  async #addWorkload(
    kind: string,
    name: string,
    replicas: number,
    template: (pod: string) => PodTemplate,
  ): Promise<void> {
    const pods: Pod[] = [];
    for (let index = 0; index < replicas; index++) {
      const own = `${name}-${index}`;
      const pod = new Pod(this.kubelet, own, template(own), await this.#sandbox.network.addHost());
      pods.push(pod);
      this.#workloads.set(`pod/${own}`, [pod]);
      this.pods.push(pod);
      pod.start().catch((error: unknown) => this.#sandbox.fail(error));
    }
    this.#workloads.set(`${kind}/${name}`, pods);
  }

  /** Returns the template for one pod of a StatefulSet, with its name as a label and a volume for each claim. */
  #withClaims(
    { spec: { template, volumeClaimTemplates } }: ManifestOf<"StatefulSet">,
    pod: string,
  ): PodTemplate {
    const claims = volumeClaimTemplates.map(({ metadata: { name } }) => {
      const claimName = `${name}-${pod}`;
      this.kubelet.storage.addClaim(claimName);
      return { name, persistentVolumeClaim: { claimName } };
    });
    const labels = { ...template.metadata.labels, "statefulset.kubernetes.io/pod-name": pod };
    return {
      metadata: { ...template.metadata, labels },
      spec: { ...template.spec, volumes: [...template.spec.volumes, ...claims] },
    };
  }
}
