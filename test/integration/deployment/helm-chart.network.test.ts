import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { viewProgram } from "@mobilecoin-ts/fog-view";
import { beforeEach, expect, test } from "vitest";
import { z } from "zod";
import { hasHelm, renderChart } from "../../../deploy/chart.ts";
import { ofKind, readExample, templateOf } from "../../testkit/kubernetes/manifests.ts";
import { isAllowed } from "../../testkit/kubernetes/network-policy.ts";
import { containersOf, podTemplate } from "../../testkit/kubernetes/pod-schema.ts";

const root = join(import.meta.dirname, "../../..");
const isHelmMissing = !hasHelm();
beforeEach(({ skip }) => skip(isHelmMissing, "Helm 4 is not installed"));

const manifest = z.object({
  kind: z.string(),
  metadata: z.object({ name: z.string() }),
  spec: z.looseObject({}),
});

/** Renders the `simulated` example with `values`, and returns lookups by `Kind/name`. */
function render(values: object) {
  const objects = z.array(manifest).parse([...renderChart("simulated", values).values()].flat());
  const specs = new Map(objects.map(({ kind, metadata, spec }) => [`${kind}/${metadata.name}`, spec]));
  const pod = (workload: string) => podTemplate.parse(specs.get(workload)?.template).spec;
  const server = (workload: string): Readonly<Record<string, string | undefined>> => {
    const { image, env, resources } = pod(workload).containers[0]!;
    return {
      image,
      ...resources?.requests,
      ...Object.fromEntries(env.map(({ name, value }) => [name, value])),
    };
  };
  return { specs, pod, server };
}

test.each([
  [12_582_912, 1],
  [24_000_000, 1],
  [30_000_000, 1],
  [40_000_000, 1],
  [40_000_000, 4],
  [52_000_000, 4],
  [120_000_000, 4],
  [100_000_000, 8],
  [125_000_000, 16],
])("a view store for %i records in %i partitions has memory for its stripes", (capacity, partitions) => {
  const { memory } = render({ fog: { view: { capacity, partitions } } }).server(
    "StatefulSet/fog-view-store-1",
  );
  const needed = viewProgram.listMemories?.({ capacity, workers: partitions }) ?? [];
  expect(memory).toMatch(/^\d+Gi$/);
  // The sizing page adds the two processes, the threads, and the host's memory for a map that is 80% full.
  const overhead = 500e6 + 65e6 * partitions + 16 * 0.8 * capacity;
  expect(Number.parseInt(`${memory}`, 10) * 2 ** 30).toBeGreaterThan(
    needed.reduce((sum, bytes) => sum + bytes, overhead),
  );
});

test("Fog's host, capacity, partitions and ingest clusters reach its servers", () => {
  const { specs, server } = render({
    image: "new",
    fog: {
      host: "fog.example.org",
      view: { capacity: 50_000_000, partitions: 4 },
      ingest: {
        clusters: [
          { name: "fog-ingest", image: "old" },
          { name: "fog-ingest-b", replicas: 1 },
        ],
      },
      overseer: { cluster: "fog-ingest-b" },
    },
  });
  expect(server("StatefulSet/fog-view-store-1")).toMatchObject({
    MC_OMAP_CAPACITY: "50000000",
    MC_PARTITIONS: "4",
    cpu: "4",
    memory: "38Gi",
  });
  for (const router of ["Deployment/fog-view", "StatefulSet/fog-ledger"]) {
    expect(server(router)).toMatchObject({ MC_CLIENT_RESPONDER_ID: "fog.example.org:443" });
  }
  const host = "fog-ingest-b-0.fog-ingest-b.mobilecoin.svc";
  expect(server("StatefulSet/fog-ingest").image).toBe("old");
  expect(server("StatefulSet/fog-ingest-b")).toMatchObject({
    image: "new",
    MC_PEERS: `insecure-igp://${host}:8090/`,
  });
  expect(server("Deployment/fog-overseer")).toMatchObject({
    MC_INGEST_CLUSTER_URIS: `insecure-fog-ingest://${host}:3226/`,
  });
  expect(specs.get("NetworkPolicy/fog-ingest")?.ingress).toMatchObject([{ ports: [{ port: "peer" }] }]);
});

test.each([
  ["Deployment/fog-view", "fog-view-store", 3225, "MC_VIEW_SHARD_URIS"],
  ["StatefulSet/fog-ledger", "key-image-store", 3228, "MC_KEY_IMAGE_SHARD_URIS"],
])("%s lists every replica, and replicas stop one at a time", (router, app, port, variable) => {
  const { specs, server } = render({});
  const pods = ["0-0", "0-1", "1-0", "1-1"].map((suffix) => `${app}-${suffix}`);
  expect(server(router)).toMatchObject({
    [variable]: pods.map((pod) => `insecure-${app}://${pod}:${port}/`).join(),
  });
  for (const pod of pods)
    expect(specs.get(`Service/${pod}`)?.selector).toEqual({ "statefulset.kubernetes.io/pod-name": pod });
  const name = `${app}-1`;
  const range = { matchLabels: { app, instance: name } };
  expect(server(`StatefulSet/${name}`)).toMatchObject({
    MC_CLIENT_RESPONDER_ID: `$(POD_NAME):${port}`,
    MC_SHARDING_STRATEGY: "4000000-",
  });
  expect(specs.get(`PodDisruptionBudget/${name}`)).toEqual({ maxUnavailable: 1, selector: range });
  expect(specs.get(`StatefulSet/${name}`)).not.toHaveProperty("updateStrategy");
  expect(specs.get(`StatefulSet/${name}`)).toMatchObject({
    replicas: 2,
    template: {
      spec: {
        affinity: {
          podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: range }] },
        },
        containers: [{ readinessProbe: { grpc: { port }, successThreshold: 2 } }, { name: "admin" }],
      },
    },
  });
});

test("automatic failover is off by default, and on in the example", () => {
  expect(render({}).server("StatefulSet/fog-ingest")).toMatchObject({ MC_AUTOMATIC_FAILOVER: "true" });
  expect(JSON.stringify([...renderChart("laptop", {})])).not.toContain("MC_AUTOMATIC_FAILOVER");
});

test("only ingest and the overseer get the admin token, which rendered files never contain", () => {
  const objects = readExample("simulated");
  const holders = objects
    .flatMap((object) => templateOf(object) ?? [])
    .flatMap(containersOf)
    .filter(({ env }) => env.some(({ name }) => name === "MC_ADMIN_TOKEN"));
  expect(holders.map(({ name }) => name).sort()).toEqual(["fog-ingest-server", "fog-overseer"]);
  expect(JSON.stringify(objects)).not.toContain('"kind":"Secret"');
});

test("oblivious outputs have no default, and only the ledger routers hold them", () => {
  expect(() => renderChart(undefined, {})).toThrow("set fog.ledger.obliviousOutputs");
  expect(renderChart(undefined, { fog: { enabled: false } }).size).toBeGreaterThan(0);
  const { server } = render({});
  expect(server("StatefulSet/fog-ledger")).toMatchObject({
    MC_OBLIVIOUS_OUTPUTS: "12582912",
    memory: "10Gi",
  });
  for (const workload of ["Deployment/fog-view", "StatefulSet/key-image-store-0"])
    expect(server(workload)).not.toHaveProperty("MC_OBLIVIOUS_OUTPUTS");
  // Helm reads an unquoted off as false.
  for (const obliviousOutputs of ["off", false]) {
    const router = render({ fog: { ledger: { obliviousOutputs } } }).server("StatefulSet/fog-ledger");
    expect(router).toMatchObject({ MC_NO_OBLIVIOUS_OUTPUTS: "true", memory: "2Gi" });
    expect(router).not.toHaveProperty("MC_OBLIVIOUS_OUTPUTS");
  }
});

test("on SGX, the ledger enclave must have room for both of its maps", () => {
  const renderOnSgx = (size: number) =>
    render({
      enclaves: "sgx",
      sgx: { enclaveGiB: { "fog-ledger": size } },
      fog: { ledger: { obliviousOutputs: 5_000_000 } },
    });
  expect(() => renderOnSgx(8)).toThrow("at least 9 GiB, but sgx.enclaveGiB.fog-ledger is 8");
  expect(renderOnSgx(16).server("StatefulSet/fog-ledger")).toMatchObject({ memory: "17Gi" });
});

test("pod settings apply to every pod, and a section's settings extend them", () => {
  const toleration = (key: string) => ({ key, operator: "Exists" });
  const apart = { topologyKey: "rack", labelSelector: { matchLabels: { team: "ledger" } } };
  const { specs } = render({
    enclaves: "sgx",
    nodeSelector: { pool: "general", os: "linux" },
    tolerations: [toleration("general")],
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } },
    podAnnotations: { note: "a: b\n{{ c }}" },
    podLabels: { team: "ledger" },
    serviceAccountName: "chain",
    podSecurityContext: { runAsUser: 1_000_680_000, runAsGroup: 0 },
    consensus: { serviceAccountName: "validator", podSecurityContext: { supplementalGroups: [109] } },
    sgx: {
      enclaveGiB: { "fog-ledger": 32 },
      nodeSelector: { pool: "sgx" },
      tolerations: [toleration("sgx")],
    },
    fog: { podLabels: { team: "fog" } },
  });
  expect(specs.get("StatefulSet/node1")?.template).toMatchObject({
    metadata: {
      labels: { app: "consensus-node", team: "ledger" },
      annotations: { note: "a: b\n{{ c }}", "prometheus.io/port": "8000" },
    },
    spec: {
      nodeSelector: { pool: "sgx", os: "linux", dcap: "true" },
      tolerations: [{ key: "dcap" }, { key: "general" }, { key: "sgx" }],
      affinity: {
        podAntiAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: "kubernetes.io/hostname" }, apart],
        },
      },
      serviceAccountName: "validator",
      securityContext: { runAsUser: 1_000_680_000, runAsGroup: 0, fsGroup: 10001, supplementalGroups: [109] },
    },
  });
  const general = {
    nodeSelector: { pool: "general" },
    tolerations: [{ key: "general" }],
    serviceAccountName: "chain",
  };
  for (const workload of ["Deployment/fog-report", "Job/recovery-database-migrations"])
    expect(specs.get(workload)?.template).toMatchObject({
      metadata: { labels: { team: "fog" } },
      spec: general,
    });
  expect(specs.get("CronJob/recovery-database-backup")?.jobTemplate).toMatchObject({
    spec: { template: { metadata: { labels: { team: "ledger" } }, spec: general } },
  });
});

test("Fog's host routes the path that iOS requests if its URL has a trailing slash", () => {
  const route = {
    path: "///gw/report.ReportAPI",
    pathType: "ImplementationSpecific",
    backend: { service: { name: "fog-report", port: { name: "client" } } },
  };
  expect(render({}).specs.get("Ingress/fog")).toMatchObject({
    rules: [{ http: { paths: expect.arrayContaining([route]) } }],
  });
});

test("Fog's and the gateway's Ingresses limit held requests", () => {
  const limited = ofKind(readExample("simulated"), "Ingress").filter(({ metadata }) =>
    /deny .*block_wait.*be_conn/.test(String(metadata.annotations["haproxy.org/backend-config-snippet"])),
  );
  expect(limited.map(({ metadata }) => metadata.name).sort()).toEqual(["fog", "gateway"]);
});

test("only a node with lost votes gets the flag, which an older image rejects", () => {
  const nodes = ["lost", "intact"].map((name) => ({
    name,
    clientHost: `${name}.example.com`,
    peerHost: `${name}.example.org`,
    lostVotes: name === "lost",
  }));
  const { pod } = render({ consensus: { nodes } });
  expect(pod("StatefulSet/lost").containers[0]?.args).toEqual(["consensus-node", "--lost-votes"]);
  expect(pod("StatefulSet/intact").containers[0]?.args).toEqual(["consensus-node"]);
});

test("the laptop example fits four validators and Fog on one machine with 2 cores and 12 GiB", () => {
  const objects = z.array(manifest).parse([...renderChart("laptop", {}).values()].flat());
  const pods = objects.flatMap(({ spec }) =>
    Array.from({ length: Number(spec.replicas ?? 0) }, () => podTemplate.parse(spec.template)),
  );
  expect(pods.filter(({ metadata }) => metadata.labels.app === "consensus-node")).toHaveLength(4);
  expect(JSON.stringify(objects)).not.toContain("kubernetes.io/hostname");

  const running = pods.flatMap(({ spec }) => [
    ...spec.containers,
    ...spec.initContainers.filter(({ restartPolicy }) => restartPolicy === "Always"),
  ]);
  const sumRequests = (resource: string, unit: string) =>
    running.reduce((sum, { resources }) => sum + Number(resources?.requests[resource]?.replace(unit, "")), 0);
  expect(sumRequests("cpu", "m")).toBeLessThanOrEqual(2_000);
  expect(sumRequests("memory", "Mi")).toBeLessThanOrEqual(12 * 1024);
});

test("a node's sealed key can be moved while the node cannot start", () => {
  const { containers } = render({}).pod("StatefulSet/node1");
  expect(containers.find(({ name }) => name === "ledger-distribution")?.volumeMounts).toContainEqual(
    expect.objectContaining({ mountPath: "/sealed", subPath: "sealed" }),
  );
});

test("a wallet service runs alone, admits only its clients, and does not start with an empty secret", () => {
  const off = { enabled: false };
  const archive = "https://example.org/blocks/";
  const { specs, pod, server } = render({
    consensus: { nodes: [] },
    ledger: { externalNodes: [{ uri: "mc://example.org/", archive }], originArchive: archive },
    walletService: { clients: [{ namespace: "shop", podLabels: { app: "checkout" } }] },
    fog: off,
    postgres: off,
    objectStore: off,
    gateway: off,
    explorer: off,
  });
  expect([...specs.keys()].filter((name) => !name.endsWith("/wallet-service"))).toEqual([
    "NetworkPolicy/deny-by-default",
    "NetworkPolicy/metrics",
  ]);
  expect(server("StatefulSet/wallet-service")).toMatchObject({
    MC_PEER: "mc://example.org/",
    MC_TX_SOURCE_URL: archive,
  });
  const client = {
    namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "shop" } },
    podSelector: { matchLabels: { app: "checkout" } },
  };
  expect(specs.get("NetworkPolicy/wallet-service")?.ingress).toEqual([
    { from: [client], ports: [{ port: "api" }] },
  ]);

  const [guard, origin] = pod("StatefulSet/wallet-service").initContainers;
  expect(origin?.args).toContain(archive);
  const [program = "", ...args] = guard?.command ?? [];
  const starts = (MC_API_KEY: string, MC_PASSWORD: string) =>
    spawnSync(program, args, { env: { MC_API_KEY, MC_PASSWORD } }).status === 0;
  expect([starts("key", "secret"), starts("", "secret"), starts("key", "")]).toEqual([true, false, false]);
});

test("the schema rejects unknown keys at every level", () => {
  const schema = readFileSync(join(root, "deploy/helm/values.schema.json"), "utf8");
  expect(schema.split('"additionalProperties": false')).toHaveLength(schema.split('"properties":').length);
  expect(() => render({ fog: { view: { partitons: 2 } } })).toThrow("partitons");
});

test.each([
  [{ fog: { host: "https://fog.example.org" } }, "does not match pattern"],
  [{ fog: { shards: ["0-10", "11-20"] } }, "starts at 10, got 11-20"],
  [{ fog: { shards: ["0-10", "11-"] } }, "starts at 10, got 11-"],
  [{ fog: { shards: ["0-", "10-"] } }, "only the last range"],
  [{ fog: { ledger: { obliviousOutputs: 0 } } }, "set fog.ledger.obliviousOutputs"],
  [{ fog: { ledger: { obliviousOutputs: true } } }, "obliviousOutputs"],
  [{ fog: { view: { storeReplicas: 0 } } }, "storeReplicas"],
  [{ fog: { view: { capacity: 50_000_000 } } }, "raise fog.view.partitions"],
  [{ enclaves: "sgx", fog: { view: { capacity: 30_000_000 } } }, "sign a larger enclave"],
  [{ fog: { ingest: { userCapacity: 67_108_864 } } }, "the maximum is 45 million"],
  [{ enclaves: "sgx", resources: { "fog-view-store": { memory: "2Gi" } } }, "below the 16 GiB"],
  [{ fog: { overseer: { cluster: "fog-ingest-b" } } }, "must name one of fog.ingest.clusters"],
  [{ gateway: { host: "explorer.example.com" } }, "explorer.example.com is used twice"],
  [{ fog: { podLabels: { app: "fog" } } }, "podLabels cannot set app"],
  [{ podSecurityContext: { runAsUser: 0 } }, "runAsUser"],
  [{ chainId: "main" }, "rejects simulated enclaves"],
  [{ monitoringNamespace: "mobilecoin" }, "dedicated namespace"],
])("%j is rejected", (values, message) => {
  expect(() => render(values)).toThrow(message);
});

test("Prometheus can discover and reach every sidecar that follows or publishes the chain", () => {
  const objects = readExample("simulated");
  const sidecars = objects
    .flatMap((object) => templateOf(object) ?? [])
    .flatMap((pod) => containersOf(pod).map((container) => ({ ...container, labels: pod.metadata.labels })))
    .filter(({ name }) => ["ledger-sync", "watcher", "ledger-distribution"].includes(name));
  expect(new Set(sidecars.map(({ name }) => name)).size).toBe(3);
  for (const { name, labels, env, ports } of sidecars) {
    const title = `${labels.app}-${name}-metrics`;
    const service = ofKind(objects, "Service").find(({ metadata }) => metadata.name === title);
    const number = Number(service?.metadata.annotations?.["prometheus.io/port"]);
    expect(service?.spec, title).toMatchObject({
      selector: { app: labels.app },
      publishNotReadyAddresses: true,
    });
    expect(
      env.map(({ value }) => value),
      title,
    ).toContain(`insecure-mca://0.0.0.0:${number}/`);
    const port = ports.find(({ containerPort }) => containerPort === number);
    expect(port && isAllowed(objects, { namespace: "monitoring" }, labels, port), title).toBe(true);
  }
});
