import { globSync } from "node:fs";
import { join } from "node:path";
import { gramineManifest } from "@mobilecoin-ts/enclave";
import { EXAMPLES } from "../../../../deploy/chart.ts";
import { type Manifest, ofKind, readExample, templateOf } from "../../../testkit/kubernetes/manifests.ts";
import { type Client, INGRESS_NAMESPACE, isAllowed } from "../../../testkit/kubernetes/network-policy.ts";
import { containersOf, type PodTemplate, type Probe } from "../../../testkit/kubernetes/pod-schema.ts";
import { readStages } from "../../../testkit/package/containerfile.ts";
import type { Checks } from "../sandbox/sandbox.ts";

/** Yields a description of each way in which a pod breaks a rule. */
type PodRule = (pod: PodTemplate, objects: readonly Manifest[]) => Iterable<string>;

/** The schema already rejects the volume types, host namespaces and privileges that the profile forbids. */
function* podSecurity(pod: PodTemplate): Iterable<string> {
  const { runAsNonRoot, runAsUser, seccompProfile } = pod.spec.securityContext;
  if (!runAsNonRoot || runAsUser === 0) yield "may run as root";
  if (seccompProfile.type !== "RuntimeDefault") yield "lacks the default seccomp profile";
  for (const { name, securityContext } of containersOf(pod)) {
    if (securityContext?.allowPrivilegeEscalation !== false) yield `${name} allows privilege escalation`;
    if (securityContext?.capabilities.drop.includes("ALL") !== true) yield `${name} keeps its capabilities`;
  }
}

function* privatePorts(pod: PodTemplate, objects: readonly Manifest[]): Iterable<string> {
  const { labels } = pod.metadata;
  const strangers: Client[] = [{ namespace: "other" }, { labels: { app: "other" } }];
  const neighbors = objects.flatMap((other) => templateOf(other)?.metadata ?? []);
  for (const port of containersOf(pod).flatMap(({ ports }) => ports)) {
    const { name } = port;
    const controlsIngest = labels.app === "fog-ingest" && name === "client";
    const isPrivate = name.startsWith("admin") || controlsIngest || labels.app === "wallet-service";
    const servers = neighbors.filter((other) => !controlsIngest || other.labels.app !== "fog-overseer");
    const clients = isPrivate ? [...strangers, ...servers, { namespace: INGRESS_NAMESPACE }] : strangers;
    if (clients.some((client) => isAllowed(objects, client, labels, port))) yield `port ${name} is exposed`;
  }
}

/** The route of each HTTP server that succeeds whenever the process responds. */
const LIVENESS_PATHS: Readonly<Record<string, string>> = {
  "fog-overseer": "/status",
  gateway: "/health",
  "wallet-service": "/live",
};

function passesWhileRunning(container: string, { grpc, httpGet, tcpSocket }: Probe): boolean {
  if (httpGet !== undefined) return httpGet.path === LIVENESS_PATHS[container];
  return tcpSocket !== undefined || grpc?.service === "liveness";
}

function* liveness(pod: PodTemplate): Iterable<string> {
  for (const { name, startupProbe, livenessProbe } of containersOf(pod)) {
    const probes = [startupProbe, livenessProbe].filter((probe) => probe !== undefined);
    if (!probes.every((probe) => passesWhileRunning(name, probe)))
      yield `${name} restarts while it is not ready`;
  }
}

/** Two LMDB users with the same process id conflict only sometimes, so running the pod does not always reveal this. */
function* sharedDatabases(pod: PodTemplate): Iterable<string> {
  const users = containersOf(pod).filter(({ env }) =>
    env.some(({ name }) => /^MC_(LEDGER_(PATH|DB)|WATCHER_DB)$/.test(name)),
  );
  if (users.length > 1 && !pod.spec.shareProcessNamespace) yield "shares a database across PID namespaces";
}

function* quoteProvider({ metadata, spec }: PodTemplate): Iterable<string> {
  const enclaves = spec.containers.filter(({ env }) =>
    env.some(({ name }) => name === "MC_GRAMINE_MANIFEST"),
  );
  if (enclaves.length === 0) return;
  const aesmd = spec.containers.filter(({ name }) => name === "aesmd");
  if (aesmd.length === 0) yield "does not run aesmd";
  if (metadata.annotations["sgx.intel.com/quote-provider"] !== "aesmd")
    yield "does not name aesmd as its quote provider";
  for (const { name, resources, volumeMounts } of [...enclaves, ...aesmd]) {
    if (resources?.limits["sgx.intel.com/epc"] === undefined) yield `${name} does not request an SGX device`;
    const socket = volumeMounts.find(({ mountPath }) => mountPath === "/var/run/aesmd");
    if (socket?.name !== "aesmd-socket") yield `${name} does not mount aesmd's socket`;
  }
}

const POD_RULES: Readonly<Record<string, PodRule>> = {
  "pods satisfy the restricted security profile": podSecurity,
  "network policies close every port to strangers, and operator ports to other servers": privatePorts,
  "liveness does not depend on readiness": liveness,
  "containers that share a database also share process ids": sharedDatabases,
  "enclaves on SGX can reach aesmd": quoteProvider,
};

/** Returns the checks that need no running pods. They cover every example, including the one for SGX hardware. */
export function* staticChecks(deploy: string): Checks {
  let rendered: readonly { example: string; objects: Manifest[] }[] | undefined;
  // The first check renders the chart, so that an error in it is reported as a failed check.
  const examples = () => {
    rendered ??= EXAMPLES.map((example) => ({
      example,
      objects: readExample(example, join(deploy, "helm")),
    }));
    return rendered;
  };
  for (const [title, rule] of Object.entries(POD_RULES)) {
    const problems = () =>
      examples().flatMap(({ example, objects }) =>
        objects.flatMap((object) => {
          const pod = templateOf(object);
          const found = pod === undefined ? [] : [...rule(pod, objects)];
          return found.map((problem) => `${example}/${object.metadata.name}: ${problem}`);
        }),
      );
    yield [`static: ${title}`, () => requireNone(problems())];
  }
  yield [
    "static: the namespace enforces the restricted security profile",
    () =>
      requireNone(
        examples()
          .filter(
            ({ objects }) =>
              ofKind(objects, "Namespace")[0]?.metadata.labels["pod-security.kubernetes.io/enforce"] !==
              "restricted",
          )
          .map(({ example }) => `${example}: the namespace lacks the label`),
      ),
  ];
  yield [
    "static: the SGX image has Node.js where Gramine manifests expect it",
    () => requireGramineNode(deploy),
  ];
}

function requireNone(problems: readonly string[]): void {
  if (problems.length > 0) throw new Error(problems.join("\n"));
}

function requireGramineNode(deploy: string): void {
  const template = gramineManifest({
    bundleFile: "/bundle",
    bundleSha256: new Uint8Array(32),
    productId: 0,
    securityVersion: 0,
  });
  const [, node] = /"file:(\S+\/node)"/.exec(template) ?? [];
  const copies = globSync(join(deploy, "container/Containerfile*"))
    .flatMap((file) => readStages(file).flat())
    .filter(({ keyword, text }) => keyword === "COPY" && text.endsWith(`/usr/local/bin/node ${node}`));
  if (copies.length === 0) throw new Error(`no image copies Node.js to ${node}`);
}
