/** The Kubernetes objects that the test understands. Every object is strict, so any other field is an error. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import { z } from "zod";
import { CHART, writeExample } from "../../../deploy/chart.ts";
import { labels, named, notApplied, type PodTemplate, podTemplate, selector } from "./pod-schema.ts";

const keepAnnotations = z.strictObject({
  "helm.sh/resource-policy": z.literal("keep"),
  "argocd.argoproj.io/sync-options": z.literal("Prune=false,Delete=false"),
});
const hookAnnotations = z.strictObject({
  "argocd.argoproj.io/hook": z.literal("Sync"),
  "argocd.argoproj.io/hook-delete-policy": z.literal("BeforeHookCreation"),
});
const metadata = named.extend({
  namespace: z.string().optional(),
  labels: labels.default({}),
  annotations: keepAnnotations.optional(),
});

function object<Kind extends string, Spec extends z.ZodRawShape>(apiVersion: string, kind: Kind, spec: Spec) {
  return z.strictObject({
    apiVersion: z.literal(apiVersion),
    kind: z.literal(kind),
    metadata,
    spec: z.strictObject(spec),
  });
}

const claim = object("v1", "PersistentVolumeClaim", {
  accessModes: notApplied,
  resources: notApplied,
});

const ingressRule = z.strictObject({
  host: z.string(),
  http: z.strictObject({
    paths: z.array(
      z.strictObject({
        path: z.string(),
        pathType: z.enum(["Prefix", "ImplementationSpecific"]),
        backend: z.strictObject({ service: named.extend({ port: named }) }),
      }),
    ),
  }),
});

const ingressAnnotations = z.strictObject({
  "haproxy.org/server-proto": z.literal("h2").optional(),
  "haproxy.org/backend-config-snippet": notApplied,
  "haproxy.org/ssl-redirect-port": notApplied,
  "haproxy.org/timeout-server": notApplied,
});

const serviceAnnotations = keepAnnotations
  .extend({
    "haproxy.org/cookie-persistence": z.string(),
    "prometheus.io/scrape": z.literal("true"),
    "prometheus.io/port": z.string(),
  })
  .partial();

/** The name or the number of a container's port. */
const portReference = z.union([z.string(), z.number()]);

const policyRule = z.strictObject({
  from: z
    .array(
      z.union([z.strictObject({ podSelector: selector }), z.strictObject({ namespaceSelector: selector })]),
    )
    .min(1),
  ports: z.array(z.strictObject({ port: portReference })).min(1),
});

const manifest = z.discriminatedUnion("kind", [
  z.strictObject({ apiVersion: z.literal("v1"), kind: z.literal("Namespace"), metadata }),
  claim,
  object("apps/v1", "StatefulSet", {
    replicas: z.number(),
    serviceName: z.string(),
    podManagementPolicy: z.literal("Parallel"),
    updateStrategy: z.strictObject({ type: z.literal("OnDelete"), rollingUpdate: z.null() }).optional(),
    selector,
    template: podTemplate,
    volumeClaimTemplates: z.array(claim).default([]),
  }),
  object("apps/v1", "Deployment", {
    replicas: z.number(),
    selector,
    template: podTemplate,
    strategy: notApplied,
  }),
  object("batch/v1", "Job", {
    template: podTemplate,
    backoffLimit: notApplied,
    ttlSecondsAfterFinished: notApplied,
  }).extend({ metadata: metadata.extend({ annotations: hookAnnotations }) }),
  object("batch/v1", "CronJob", {
    jobTemplate: z.strictObject({ spec: z.strictObject({ template: podTemplate }) }),
    schedule: notApplied,
    concurrencyPolicy: notApplied,
  }),
  object("v1", "Service", {
    selector: labels,
    ports: z.array(named.extend({ port: z.number(), targetPort: portReference })),
    clusterIP: z.literal("None").optional(),
    publishNotReadyAddresses: z.boolean().default(false),
    sessionAffinity: z.literal("ClientIP").optional(),
  }).extend({ metadata: metadata.extend({ annotations: serviceAnnotations.optional() }) }),
  object("networking.k8s.io/v1", "Ingress", {
    ingressClassName: z.literal("haproxy"),
    tls: z.tuple([z.strictObject({ hosts: z.tuple([z.string()]), secretName: z.string() })]),
    rules: z.tuple([ingressRule]),
  }).extend({ metadata: metadata.extend({ annotations: ingressAnnotations }) }),
  object("networking.k8s.io/v1", "NetworkPolicy", {
    policyTypes: z.tuple([z.literal("Ingress")]),
    podSelector: selector,
    ingress: z.array(policyRule).default([]),
  }),
  object("policy/v1", "PodDisruptionBudget", {
    selector,
    maxUnavailable: notApplied,
    minAvailable: notApplied,
  }),
]);

export type Manifest = z.infer<typeof manifest>;
export type ManifestOf<Kind extends Manifest["kind"]> = Extract<Manifest, { kind: Kind }>;

/**
 * Returns the objects in a YAML file.
 *
 * @throws Error if an object has a kind, field or value that the test does not understand.
 */
export function readManifests(file: string): Manifest[] {
  return parseAllDocuments(readFileSync(file, "utf8")).map((document, index) => {
    const { data, error } = manifest.safeParse(document.toJS());
    if (error === undefined) return data;
    throw new Error(`cannot run object ${index + 1} of ${file}:\n${z.prettifyError(error)}`);
  });
}

/** Returns the objects in the YAML files of a directory and its subdirectories, in the order of their paths. */
export function readManifestDirectory(directory: string): Manifest[] {
  return globSync("**/*.yaml", { cwd: directory })
    .sort()
    .flatMap((file) => readManifests(join(directory, file)));
}

/** Renders one of the chart's examples into a temporary directory, and returns its objects. Requires Helm 4. */
export function readExample(example: string, chart = CHART): Manifest[] {
  using directory = writeExample(example, chart);
  return readManifestDirectory(directory.path);
}

export function ofKind<Kind extends Manifest["kind"]>(
  objects: readonly Manifest[],
  kind: Kind,
): ManifestOf<Kind>[] {
  return objects.filter((candidate): candidate is ManifestOf<Kind> => candidate.kind === kind);
}

/** Returns the template of the pods that an object creates, or undefined if it creates none. */
export function templateOf(workload: Manifest): PodTemplate | undefined {
  if (workload.kind === "CronJob") return workload.spec.jobTemplate.spec.template;
  return "spec" in workload && "template" in workload.spec ? workload.spec.template : undefined;
}
