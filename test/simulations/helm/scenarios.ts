/** The procedures of docs/operators/kubernetes.md, docs/operators/kubernetes-upgrade.md and docs/upgrading.md. */
import { deepEqual, equal, match, notEqual, rejects } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { DEFAULT_FEE_RECIPIENT } from "@mobilecoin-ts/consensus/internal";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { renderChart } from "../../../deploy/chart.ts";
import { toYaml } from "../../../deploy/yaml.ts";
import { ROOT } from "../deployment/paths.ts";
import type { Checks } from "../deployment/sandbox/sandbox.ts";
import type { Installation } from "./installation.ts";
import { extractChart } from "./released-chart.ts";

/** Release 0.3, the last one without a chart. */
const OLD_RELEASE = "8f8a040";
/** Release 0.4, the first one with a chart. */
const OLD_CHART_RELEASE = "0b208017";
const OLD_FILES = ["0-namespace", "1-storage", "2-consensus", "2-migrations", "3-fog"];
const NEXT_IMAGE = "registry.example.com/mobilecoin-ts:next";
const IMAGE = ".spec.template.spec.containers[0].image";
const USER_CAPACITY = '.spec.template.spec.containers[0].env[?(@.name=="MC_USER_CAPACITY")].value';
const DURABLE = "persistentvolumeclaims,statefulsets,deployments,services,ingresses";
const INGEST_KINDS = "statefulset,service,pdb,networkpolicy";
const INGEST_PODS = "pods --selector instance=fog-ingest";
const DEFAULT_CLASS = {
  apiVersion: "storage.k8s.io/v1",
  kind: "StorageClass",
  metadata: { name: "gp3", annotations: { "storageclass.kubernetes.io/is-default-class": "true" } },
  provisioner: "example.com/disks",
};
/** The stores of the examples up to release 0.6. */
const SINGLE_STORES = {
  allowStoreDowntime: true,
  shards: ["0-4000000", "4000000-8000000"],
  view: { storeReplicas: 1 },
  ledger: { storeReplicas: 1 },
};
const POOL = {
  nodeSelector: { pool: "chain" },
  tolerations: [{ key: "dedicated", value: "chain", effect: "NoSchedule" }],
  podLabels: { team: "ledger" },
};

export function* install(site: Installation): Checks {
  yield [
    "helm install creates pods that the restricted profile admits, and claims of the default class",
    async () => {
      await site.kubectl(`create namespace ${site.namespace}`);
      await site.kubectl(`label namespace ${site.namespace} pod-security.kubernetes.io/enforce=restricted`);
      await site.apply(JSON.stringify(DEFAULT_CLASS));
      await site.helm("install");
      await site.waitForPods();
      deepEqual(await listClasses(site), ["gp3"]);
    },
  ];
  yield [
    "helm upgrade rejects a tokens ConfigMap without fee keys, and prints a command that adds the default ones",
    async () => {
      await site.kubectl("create configmap tokens --from-literal tokens.json={}");
      await site.applyRequestedPatch({});
      const { spendPublicKey, viewPublicKey } = DEFAULT_FEE_RECIPIENT;
      equal(await site.get("configmap/tokens", ".data.MC_FEE_SPEND_PUBLIC_KEY"), bytesToHex(spendPublicKey));
      equal(await site.get("configmap/tokens", ".data.MC_FEE_VIEW_PUBLIC_KEY"), bytesToHex(viewPublicKey));
      await site.helm("upgrade --dry-run=server", {});
    },
  ];
  yield* upgradeAndUninstall(site, 1);
  yield [
    "a second installation reuses the volumes",
    () =>
      site.preserving("persistentvolumeclaims", () => site.helm("install").then(() => site.waitForPods())),
  ];
}

export function* stores(site: Installation): Checks {
  const single = { view: { storeReplicas: 1 }, ledger: { storeReplicas: 1 } };
  // Kubernetes stores neither the empty list that `shareMachines` renders, nor the empty string.
  const installed = { shareMachines: true, tolerations: [{ key: "a", operator: "Exists", value: "" }] };
  const upgradeWith = (values: object, fog: object = single) =>
    site.helm("upgrade", { ...installed, ...values, fog });
  const readToken = () => site.get("secret/admin-token", ".data.MC_ADMIN_TOKEN");
  yield [
    "helm install creates the admin token, and no upgrade or rollback replaces it",
    async () => {
      await site.kubectl(`create namespace ${site.namespace}`);
      await site.helm("install", { ...installed, fog: single });
      const token = await readToken();
      match(atob(token), /^\w{48}$/);
      await site.kubectl("rollout restart deployment/fog-view-store-0");
      await upgradeWith({ consensus: POOL });
      await site.rollBack(1);
      equal(await readToken(), token);
    },
  ];
  yield [
    "helm upgrade creates a missing admin token",
    async () => {
      await site.kubectl("delete secret admin-token");
      await upgradeWith({});
      notEqual(await readToken(), "");
    },
  ];
  yield [
    "new pod settings restart the only copy of a store only if the values allow it",
    async () => {
      for (const change of [
        { nodeSelector: POOL.nodeSelector },
        { tolerations: [] },
        { podLabels: { team: "" } },
        { podAnnotations: { note: "a" } },
        { shareMachines: false },
        { serviceAccountName: "chain" },
        { imagePullSecrets: ["registry"] },
        { podSecurityContext: { supplementalGroups: [109] } },
      ])
        await rejects(upgradeWith(change), /only copy of fog-view-store-0/);
      await rejects(upgradeWith(POOL, { ledger: single.ledger }), /only copy of key-image-store-0/);
      await upgradeWith(POOL, { ...single, allowStoreDowntime: true });
      await upgradeWith(POOL);
    },
  ];
  yield [
    "stores with replicas accept new pod settings",
    async () => {
      await upgradeWith(POOL, {});
      await upgradeWith({}, {});
      equal(await site.get("statefulset/fog-view-store-0", ".spec.template.spec.nodeSelector.pool"), "");
    },
  ];
}

export function* upgrade(site: Installation): Checks {
  yield [
    "release 0.4 is installed with its chart",
    async () => {
      using directory = extractChart(OLD_CHART_RELEASE);
      await site.kubectl(`create namespace ${site.namespace}`);
      await site.apply(JSON.stringify(DEFAULT_CLASS));
      await site.helm("install", {}, directory.path);
      await site.waitForPods();
    },
  ];
  yield [
    "helm upgrade keeps its workloads, volumes and storage class, and moves its pods to a pool",
    async () => {
      const old = await pinCluster(site);
      const fog = { ...SINGLE_STORES, ingest: { clusters: [old, { name: "fog-ingest-b" }] } };
      await rejects(
        site.helm("upgrade", { fog, podSecurityContext: { runAsUser: 2000 } }),
        /belong to user 10001/,
      );
      await site.preserving(DURABLE, async () => {
        await site.applyRequestedPatch({ fog });
        await site.helm("upgrade --reuse-values", { fog: { ...SINGLE_STORES, ingest: { clusters: [old] } } });
        await site.rollBack(1);
        await site.applyRequestedPatch({ fog });
        await site.preserving(INGEST_PODS, () => site.helm("upgrade", { ...POOL, fog }));
        await site.waitForPods();
      });
      deepEqual(await listClasses(site), [findOldClass(site)]);
      equal(await site.get("pod/fog-ingest-b-0", ".spec.nodeSelector.pool"), "chain");
    },
  ];
  yield [
    "store replicas are added while the single stores keep running",
    async () => addReplicas(site, [await pinCluster(site)]),
  ];
  yield [
    "the open range is closed and the next one is added without replacing a workload",
    async () => {
      const ingest = { clusters: [await pinCluster(site)] };
      const fog = { shards: ["0-4000000", "4000000-8000000", "8000000-"], ingest };
      await site.preserving(DURABLE, () => site.helm("upgrade", { fog }));
      await site.waitForPods();
      equal(await site.get("statefulset/fog-view-store-2", ".status.replicas"), "2");
    },
  ];
  yield [
    "StatefulSets that are recreated for a resize keep their storage class",
    async () => {
      await site.kubectl("delete statefulsets --all --cascade=orphan");
      await site.helm("upgrade");
      await site.waitForPods();
      equal(
        await site.get("statefulset/node1", ".spec.volumeClaimTemplates[0].spec.storageClassName"),
        findOldClass(site),
      );
    },
  ];
  yield [
    "a storage class can be corrected while no claim is bound",
    async () => {
      const values = { storageClass: "gp3" };
      await rejects(site.helm("upgrade", values), /if no claim is bound yet/);
      await site.kubectl("delete statefulsets --all --cascade=foreground");
      await site.kubectl("delete persistentvolumeclaims --all");
      await site.helm("upgrade", values);
      await site.waitForPods();
      deepEqual(await listClasses(site), ["gp3"]);
    },
  ];
}

export function* adopt(site: Installation): Checks {
  yield ["release 0.3 is installed with kubectl", () => applyOldRelease(site)];
  yield [
    "helm install adopts it, and keeps its workloads, volumes and ingest pods",
    async () => {
      const command = "install --take-ownership --server-side=false";
      await rejects(site.helm(command), /would lose its ingress key/);
      const image = await site.get("statefulset/fog-ingest", IMAGE);
      const values = {
        fog: {
          ...SINGLE_STORES,
          ingest: { clusters: [{ name: "fog-ingest", image, userCapacity: 262_144 }] },
        },
      };
      await site.kubectl("delete --ignore-not-found job/recovery-database-migrations pdb/fog-ingest");
      await site.preserving(DURABLE, () =>
        site.preserving(INGEST_PODS, () => site.helm(command, values).then(() => site.waitForPods())),
      );
      equal(await site.get("statefulset/node1", IMAGE), await site.get("deployment/gateway", IMAGE));
    },
  ];
  yield [
    "store replicas are added while the single stores keep running",
    async () => addReplicas(site, [await pinCluster(site)]),
  ];
  yield* upgradeAndUninstall(site, 2);
}

export function* apply(site: Installation): Checks {
  yield ["release 0.3 is installed with kubectl", () => applyOldRelease(site)];
  yield [
    "kubectl applies files that are rendered with its storage class",
    async () => {
      const objects = renderChart(site.example, { renderNamespace: true, storageClass: findOldClass(site) });
      await site.kubectl("delete --ignore-not-found job/recovery-database-migrations");
      await site.preserving(DURABLE, () => site.apply(toYaml(...[...objects.values()].flat())));
      equal(await site.get("statefulset/fog-ingest", ".spec.updateStrategy.type"), "OnDelete");
    },
  ];
}

/** Returns the storage class that an example had up to release 0.4. */
function findOldClass({ example }: Installation): string {
  return example === "sgx" ? "fast" : "standard";
}

async function listClasses(site: Installation): Promise<string[]> {
  const names = await site.get("persistentvolumeclaims", ".items[*].spec.storageClassName");
  return [...new Set(names.split(" "))];
}

async function pinCluster(site: Installation) {
  return {
    name: "fog-ingest",
    image: await site.get("statefulset/fog-ingest", IMAGE),
    userCapacity: Number(await site.get("statefulset/fog-ingest", USER_CAPACITY)),
  };
}

/** Upgrades single stores to the example's replicas. See docs/operators/kubernetes-maintenance.md#add-replicas-to-an-installation. */
async function addReplicas(site: Installation, clusters: readonly object[]): Promise<void> {
  const singleStores = "deployments --selector app=fog-view-store";
  await site.kubectl(`annotate ${singleStores} helm.sh/resource-policy=keep`);
  await site.preserving(DURABLE, () => site.helm("upgrade", { fog: { ingest: { clusters } } }));
  await site.waitForPods();
  for (const store of ["fog-view-store-1", "key-image-store-1"]) {
    equal(await site.get(`statefulset/${store}`, ".spec.updateStrategy.type"), "RollingUpdate");
    const selector = await site.get(`service/${store}-1`, ".spec.selector");
    const labels = Object.entries(JSON.parse(selector)).map(([key, value]) => `${key}=${value}`);
    equal(await site.get(`pods --selector ${labels.join()}`, ".items[*].metadata.name"), `${store}-1`);
  }
  await site.kubectl(`delete ${singleStores}`);
}

async function applyOldRelease(site: Installation): Promise<void> {
  const files = OLD_FILES.map((file) =>
    execFileSync("git", ["show", `${OLD_RELEASE}:deploy/kubernetes/${site.example}/${file}.yaml`], {
      cwd: ROOT,
      encoding: "utf8",
    }),
  );
  await site.apply(files.join("---\n"));
  await site.waitForPods();
}

/** Continues from an installation whose current Helm revision is `revision`. */
function* upgradeAndUninstall(site: Installation, revision: number): Checks {
  const next = { name: "fog-ingest-b" };
  const upgradeTo = async (clusters: readonly object[]) =>
    site.helm("upgrade", {
      image: NEXT_IMAGE,
      fog: { ingest: { clusters }, overseer: { cluster: next.name }, view: { partitions: 2 } },
      walletService: { clients: [{ namespace: "shop", podLabels: { app: "checkout" } }], metrics: true },
      gateway: { host: "pay.example.org" },
      storageClass: (await listClasses(site))[0],
      serviceAccountName: "chain",
      // This is the installed size in another unit.
      consensus: { disk: "524288Mi" },
    });
  yield [
    "helm upgrade rejects an implicit change of ingest's image",
    () => rejects(site.helm("upgrade", { image: NEXT_IMAGE }), /would lose its ingress key/),
  ];
  yield [
    "helm upgrade rejects other disks and another kind of enclave before it changes anything",
    async () => {
      const enclaves = site.example === "sgx" ? "simulated" : "sgx";
      const old = await pinCluster(site);
      const pinned = { image: NEXT_IMAGE, fog: { ingest: { clusters: [old] } } };
      const upgradeWith = (values: object) => site.helm("upgrade", { ...pinned, ...values });
      await rejects(upgradeWith({ consensus: { disk: "1Ti" } }), /has size 512Gi/);
      await rejects(upgradeWith({ postgres: { backupDisk: "1Gi" } }), /the volume backups/);
      const ingest = { clusters: [{ name: old.name, image: old.image }] };
      await rejects(
        upgradeWith({ fog: { ingest: { ...ingest, userCapacity: 2 ** 25 } } }),
        /cluster's userCapacity/,
      );
      await rejects(upgradeWith({ storageClass: "other" }), /restore the values/);
      // Without this size, the chart would first reject an enclave that is too small for oblivious outputs.
      const sgx = { enclaveGiB: { "fog-ledger": 32 } };
      await rejects(upgradeWith({ enclaves, sgx }), /list a new cluster instead/);
      notEqual(await site.get("deployment/gateway", IMAGE), NEXT_IMAGE);
    },
  ];
  yield [
    "helm upgrade changes the image and a host, and adds an ingest cluster next to the old one",
    async () => {
      const old = await pinCluster(site);
      await site.kubectl("create serviceaccount chain");
      await site.preserving(DURABLE, () => upgradeTo([old, next]));
      await site.waitForPods();
      for (const object of [
        "statefulset/node1",
        "statefulset/fog-ingest-b",
        `job/recovery-database-migrations-${revision + 1}`,
      ]) {
        equal(await site.get(object, IMAGE), NEXT_IMAGE);
      }
      equal(await site.get("statefulset/fog-ingest", IMAGE), old.image);
      equal(await site.get("statefulset/fog-ingest", ".spec.updateStrategy.type"), "OnDelete");
      equal(await site.get("ingress/gateway", ".spec.rules[*].host"), "pay.example.org");
    },
  ];
  yield [
    "neither a rollback nor a shorter list deletes an ingest cluster",
    () =>
      site.preserving(`${INGEST_KINDS} fog-ingest ${next.name}`, async () => {
        await site.rollBack(revision);
        equal(await site.get("statefulset/node1", ".spec.template.spec.serviceAccountName"), "default");
        await upgradeTo([next]);
      }),
  ];
  yield [
    "removing the old cluster and uninstalling keep every volume",
    () =>
      site.preserving("persistentvolumeclaims,namespaces", async () => {
        match(
          (await site.identify("persistentvolumeclaims")).join(),
          /backups.*data-node1-0.*state-fog-ingest-0.*wallet-wallet-service-0/,
        );
        await site.kubectl(`delete ${INGEST_KINDS} fog-ingest`);
        await site.uninstall(`${INGEST_KINDS} ${next.name}`);
      }),
  ];
}
