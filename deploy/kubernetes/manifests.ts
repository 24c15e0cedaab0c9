import { consensusObjects } from "./consensus.ts";
import { fogObjects, migrations } from "./fog.ts";
import { networkPolicies } from "./network-policies.ts";
import type { Settings } from "./settings.ts";
import { storageObjects } from "./storage.ts";

/** Returns a deployment's manifests, keyed by file name, in the order in which they must be applied. */
export function manifests(settings: Settings): ReadonlyMap<string, readonly object[]> {
  const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
  const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: settings.namespace, labels } };
  const backups = {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name: "backups" },
    spec: {
      storageClassName: settings.storageClass,
      accessModes: ["ReadWriteOnce"],
      resources: { requests: { storage: "100Gi" } },
    },
  };
  return new Map([
    ["0-namespace.yaml", [namespace, ...inNamespace(settings, networkPolicies(settings))]],
    ["1-storage.yaml", inNamespace(settings, [backups, ...storageObjects(settings)])],
    ["2-consensus.yaml", inNamespace(settings, consensusObjects(settings))],
    ["2-migrations.yaml", inNamespace(settings, [migrations(settings)])],
    ["3-fog.yaml", inNamespace(settings, fogObjects(settings))],
  ]);
}

function inNamespace({ namespace }: Settings, objects: readonly object[]): object[] {
  return objects.map((object) => {
    const metadata = "metadata" in object && typeof object.metadata === "object" ? object.metadata : {};
    return { ...object, metadata: { ...metadata, namespace } };
  });
}
