import { deepEqual, ok } from "node:assert/strict";
import { join } from "node:path";
import { CHART } from "../../../deploy/chart.ts";
import type { ControlPlane } from "./control-plane.ts";

/** One of the chart's examples in a dedicated namespace. */
export class Installation {
  readonly plane: ControlPlane;
  readonly example: string;
  readonly namespace: string;

  constructor(plane: ControlPlane, example: string, namespace: string) {
    this.plane = plane;
    this.example = example;
    this.namespace = namespace;
  }

  kubectl(command: string, input?: string): Promise<string> {
    return this.plane.run("kubectl", ["--namespace", this.namespace, ...command.split(" ")], input);
  }

  /** Applies manifests that were rendered for the namespace `mobilecoin`. */
  apply(manifests: string): Promise<string> {
    const moved = manifests.replaceAll(
      /(?<=name(?:space)?: )mobilecoin$|mobilecoin(?=\.svc)/gm,
      this.namespace,
    );
    return this.kubectl("apply --filename -", moved);
  }

  /** Runs `helm install` or `helm upgrade` with the example's values and `overrides`. */
  helm(command: string, overrides: object = {}, chart = CHART): Promise<string> {
    const values = ["--values", join(chart, "examples", `${this.example}.yaml`), "--values", "-"];
    const args = [...command.split(" "), "mobilecoin", chart, "--namespace", this.namespace, ...values];
    return this.plane.run("helm", args, JSON.stringify(overrides));
  }

  /** Runs commands from the manual. No container runs, so those inside a pod succeed without effect. */
  shell(commands: string): Promise<string> {
    const kubectl = `kubectl() { [ "$1" = exec ] || command kubectl --namespace ${this.namespace} "$@"; }`;
    return this.plane.run("bash", ["--norc", "-c", `${kubectl}\n${commands}`]);
  }

  /** Runs the patch that an upgrade requests. Throws unless the upgrade is rejected before it creates a revision. */
  async applyRequestedPatch(overrides: object): Promise<void> {
    const revisions = await this.identify("secrets");
    const output = await this.helm("upgrade", overrides).catch(String);
    const [command] = /^kubectl patch .*/m.exec(output) ?? [];
    ok(command, `the upgrade requested no patch: ${output}`);
    deepEqual(await this.identify("secrets"), revisions);
    await this.shell(command);
  }

  rollBack(revision: number): Promise<string> {
    return this.plane.run("helm", ["rollback", "mobilecoin", `${revision}`, "--namespace", this.namespace]);
  }

  /** Uninstalls the release, deletes the ingest objects that it keeps, and waits until all pods are gone. */
  async uninstall(ingestObjects: string): Promise<void> {
    await this.plane.run("helm", ["uninstall", "mobilecoin", "--namespace", this.namespace]);
    await this.kubectl(`delete ${ingestObjects}`);
    await this.plane.eventually(async () => deepEqual(await this.identify("pods"), []));
  }

  get(object: string, path: string): Promise<string> {
    return this.kubectl(`get ${object} --output jsonpath={${path}}`);
  }

  /** Returns a line for each object, which changes if the object is replaced or marked for deletion. */
  async identify(objects: string): Promise<string[]> {
    const columns = ":.kind,:.metadata.name,:.metadata.uid,:.metadata.deletionTimestamp";
    const table = await this.kubectl(`get ${objects} --no-headers --output custom-columns=${columns}`);
    return table.replaceAll(/ +/g, " ").split("\n").filter(Boolean);
  }

  /** Runs `change`, and throws if it deletes or replaces one of the objects. */
  async preserving(objects: string, change: () => Promise<unknown>): Promise<void> {
    const before = await this.identify(objects);
    ok(before.length > 0, `there are no ${objects}`);
    await change();
    const after = await this.identify(objects);
    deepEqual(
      before.filter((line) => !after.includes(line)),
      [],
    );
  }

  /** Waits until the API server has admitted the pods of every workload. */
  waitForPods(): Promise<void> {
    const count = (part: string) => this.get("statefulsets,deployments", `.items[*].${part}.replicas`);
    return this.plane.eventually(async () => deepEqual(await count("status"), await count("spec")));
  }
}
