/** Takes the place of the scheduler and the kubelets for an installation's validators. No container runs. */
import { setTimeout } from "node:timers/promises";
import { z } from "zod";
import type { Installation } from "./installation.ts";

/** A pod with this image never becomes ready. */
export const BROKEN_IMAGE = "registry.example.com/mobilecoin-ts:broken";

const pod = z.object({
  metadata: z.object({ name: z.string(), uid: z.string(), deletionTimestamp: z.string().optional() }),
  spec: z.object({ nodeName: z.string().optional(), containers: z.array(z.object({ image: z.string() })) }),
  status: z.object({ phase: z.string() }),
});
const podList = z.object({ items: z.array(pod) });
const machine = z.object({ spec: z.object({ unschedulable: z.boolean().default(false) }) });

/** Runs each validator's pod on a dedicated machine, unless that machine is cordoned, and removes deleted pods. */
export function startMachines(site: Installation): Disposable {
  const stopped = new AbortController();
  const run = async () => {
    while (!stopped.signal.aborted) {
      for (const item of await listValidatorPods(site)) await advancePod(site, item);
      await setTimeout(250);
    }
  };
  run().catch((error: unknown) => {
    // The control plane may stop during the last round.
    if (!stopped.signal.aborted) process.stderr.write(`the simulated machines failed: ${error}\n`);
  });
  return { [Symbol.dispose]: () => stopped.abort() };
}

/** Returns the validators' pods, ordered by name. */
export async function listValidatorPods({ plane, namespace }: Installation): Promise<z.infer<typeof pod>[]> {
  const path = `/api/v1/namespaces/${namespace}/pods?labelSelector=app=consensus-node`;
  return podList.parse(await plane.call("GET", path)).items;
}

/** Moves a pod to its next state. If the API server rejects the step because the pod has changed, the next round repeats it. */
async function advancePod(
  { plane, namespace }: Installation,
  { metadata, spec, status }: z.infer<typeof pod>,
): Promise<void> {
  const { name, uid } = metadata;
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
  if (metadata.deletionTimestamp !== undefined) {
    await plane.call("DELETE", path, { gracePeriodSeconds: 0, preconditions: { uid } });
  } else if (spec.nodeName === undefined) {
    const target = { name: `${namespace}-${name}` };
    await plane.call("POST", "/api/v1/nodes", { metadata: target });
    const { unschedulable } = machine.parse(await plane.call("GET", `/api/v1/nodes/${target.name}`)).spec;
    if (!unschedulable) await plane.call("POST", `${path}/binding`, { metadata: { name, uid }, target });
  } else if (status.phase === "Pending") {
    const isBroken = spec.containers.some(({ image }) => image === BROKEN_IMAGE);
    const conditions = [{ type: "Ready", status: isBroken ? "False" : "True" }];
    await plane.call("PATCH", `${path}/status`, {
      metadata: { uid },
      status: { phase: "Running", conditions },
    });
  }
}
