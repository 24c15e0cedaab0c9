/** The pod fields that the test understands. Every object is strict, so any other field is an error. */
import { z } from "zod";

export const labels = z.record(z.string(), z.string());
export const named = z.strictObject({ name: z.string() });
const words = z.array(z.string());

/** A field that affects only scheduling, timing or limits. It is accepted but not applied. */
export const notApplied = z.unknown().optional();

export const selector = z.strictObject({
  matchLabels: labels.default({}),
  matchExpressions: z
    .array(z.strictObject({ key: z.string(), operator: z.literal("In"), values: words }))
    .default([]),
});

const probe = z.strictObject({
  grpc: z.strictObject({ port: z.number(), service: z.string().default("") }).optional(),
  httpGet: z.strictObject({ port: z.number(), path: z.string() }).optional(),
  tcpSocket: z.strictObject({ port: z.number() }).optional(),
  exec: z.strictObject({ command: words }).optional(),
  periodSeconds: z.number(),
  failureThreshold: notApplied,
  successThreshold: z.number().optional(),
  timeoutSeconds: notApplied,
});

const variable = z.strictObject({
  name: z.string(),
  value: z.string().default(""),
  valueFrom: z
    .union([
      z.strictObject({ fieldRef: z.strictObject({ fieldPath: z.literal("metadata.name") }) }),
      z.strictObject({ secretKeyRef: z.strictObject({ name: z.string(), key: z.string() }) }),
      z.strictObject({
        configMapKeyRef: z.strictObject({ name: z.string(), key: z.string(), optional: z.literal(true) }),
      }),
    ])
    .optional(),
});

const container = z.strictObject({
  name: z.string(),
  image: z.string(),
  command: words.optional(),
  args: words.optional(),
  env: z.array(variable).default([]),
  envFrom: z.array(z.strictObject({ secretRef: named })).default([]),
  ports: z.array(z.strictObject({ name: z.string(), containerPort: z.number() })).default([]),
  startupProbe: probe.optional(),
  livenessProbe: probe.optional(),
  readinessProbe: probe.optional(),
  resources: z.strictObject({ requests: labels, limits: labels }).optional(),
  securityContext: z
    .strictObject({
      allowPrivilegeEscalation: z.boolean(),
      readOnlyRootFilesystem: z.boolean().default(false),
      capabilities: z.strictObject({ drop: words }),
    })
    .optional(),
  volumeMounts: z
    .array(
      z.strictObject({
        name: z.string(),
        mountPath: z.string(),
        subPath: z.string().default(""),
        readOnly: z.boolean().default(false),
      }),
    )
    .default([]),
});

const configMap = named.extend({
  items: z.array(z.strictObject({ key: z.string(), path: z.string() })).optional(),
});

/** The restricted pod security profile allows all of these volume types. */
const volume = z.union([
  named.extend({ emptyDir: z.strictObject({}) }),
  named.extend({ configMap }),
  named.extend({ secret: z.strictObject({ secretName: z.string() }) }),
  named.extend({ projected: z.strictObject({ sources: z.array(z.strictObject({ configMap })) }) }),
  named.extend({ persistentVolumeClaim: z.strictObject({ claimName: z.string() }) }),
]);

export const podTemplate = z.strictObject({
  metadata: z.strictObject({ labels, annotations: labels.default({}) }),
  spec: z.strictObject({
    initContainers: z.array(container.extend({ restartPolicy: z.literal("Always").optional() })).default([]),
    containers: z.array(container),
    volumes: z.array(volume).default([]),
    shareProcessNamespace: z.boolean().default(false),
    automountServiceAccountToken: z.literal(false),
    enableServiceLinks: z.literal(false),
    securityContext: z.strictObject({
      runAsNonRoot: z.boolean(),
      runAsUser: z.number(),
      runAsGroup: z.number(),
      seccompProfile: z.strictObject({ type: z.string() }),
      fsGroup: z.number(),
      fsGroupChangePolicy: z.literal("OnRootMismatch"),
    }),
    restartPolicy: z.literal("OnFailure").optional(),
    terminationGracePeriodSeconds: notApplied,
    serviceAccountName: notApplied,
    affinity: notApplied,
    topologySpreadConstraints: notApplied,
    nodeSelector: notApplied,
    tolerations: notApplied,
  }),
});

export type PodTemplate = z.infer<typeof podTemplate>;
export type ContainerSpec = z.infer<typeof container>;
export type Probe = z.infer<typeof probe>;
export type Volume = z.infer<typeof volume>;
export type Selector = z.infer<typeof selector>;
export type Labels = Readonly<z.infer<typeof labels>>;

export function containersOf({ spec }: PodTemplate): ContainerSpec[] {
  return [...spec.initContainers, ...spec.containers];
}

export function matches({ matchLabels, matchExpressions }: Selector, actual: Labels): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => actual[key] === value) &&
    matchExpressions.every(({ key, values }) => values.includes(actual[key] ?? ""))
  );
}
