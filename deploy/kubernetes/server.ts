import type { Deployment, StatefulSet } from "kubernetes-types/apps/v1.js";
import type {
  Container,
  EnvVar,
  PersistentVolumeClaim,
  PodSpec,
  PodTemplateSpec,
  Probe,
  Service,
  Volume,
  VolumeMount,
} from "kubernetes-types/core/v1.js";
import type { Ingress } from "kubernetes-types/networking/v1.js";
import type { PodDisruptionBudget } from "kubernetes-types/policy/v1.js";
import type { Settings } from "./settings.ts";

/** The id of the image's unprivileged user. */
const USER_ID = 10_001;
const ADMIN_PORT = 8000;
const ADMIN_URI = "insecure-mca://127.0.0.1:8001/";
/** The environment that makes a server's admin API available to its gateway sidecar. */
export const ADMIN = { MC_ADMIN_LISTEN_URI: ADMIN_URI };

export type Variables = Readonly<Record<string, string>>;

/** A MobileCoin server that runs as one container in a pod. */
export interface Server {
  readonly name: string;
  /** The subcommand and arguments that follow `mobilecoin`. */
  readonly command: string;
  readonly env: Variables;
  /** The secrets whose entries become environment variables. */
  readonly secrets?: readonly string[];
  readonly ports?: Readonly<Record<string, number>>;
  readonly mounts?: Readonly<Record<string, string>>;
  /** The port that serves the gRPC health service. */
  readonly healthPort?: number;
  /** The maximum startup time, in minutes. Defaults to 5. */
  readonly startMinutes?: number;
  readonly memory: string;
  /** The enclave program, as passed to `mobilecoin enclave manifest --program`. */
  readonly enclave?: string;
  /**
   * The directory in which a simulated enclave stores its substitute for the CPU's sealing key. It belongs on the same
   * volume as the sealed data.
   */
  readonly sealFolder?: string;
}

function variables(values: Variables): EnvVar[] {
  return Object.entries(values).map(([name, value]) => ({ name, value }));
}

export function container(settings: Settings, server: Server): Container {
  const { name, command, env, secrets = [], ports = {}, mounts = {}, memory, enclave } = server;
  const isSgx = enclave !== undefined && settings.enclaves === "sgx";
  const epc = isSgx ? { "sgx.intel.com/epc": "512Ki" } : {};
  return {
    name,
    image: settings.image,
    args: command.split(" "),
    env: variables({
      ...env,
      ...(enclave === undefined ? {} : enclaveVariables(settings, enclave, server.sealFolder)),
    }),
    ...(secrets.length === 0 ? {} : { envFrom: secrets.map((secret) => ({ secretRef: { name: secret } })) }),
    ports: Object.entries(ports).map(([port, containerPort]) => ({ name: port, containerPort })),
    ...probes(server),
    resources: { requests: { cpu: "500m", memory, ...epc }, limits: { memory, ...epc } },
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    },
    volumeMounts: [
      { name: "tmp", mountPath: "/tmp" },
      ...(enclave === undefined ? [] : enclaveMounts(settings)),
      ...Object.entries(mounts).map(([volume, mountPath]) => volumeMount(volume, mountPath)),
    ],
  };
}

/**
 * Returns a volume mount.
 *
 * @param volume The volume name, optionally followed by a slash and a subdirectory.
 */
function volumeMount(volume: string, mountPath: string): VolumeMount {
  const [name = "", subPath] = volume.split("/");
  return { name, mountPath, ...(subPath === undefined ? {} : { subPath }) };
}

function probes({
  healthPort,
  startMinutes = 5,
}: Server): Pick<Container, `${string}Probe` & keyof Container> {
  if (healthPort === undefined) return {};
  const every = (periodSeconds: number, failureThreshold: number): Probe => ({
    grpc: { port: healthPort },
    periodSeconds,
    failureThreshold,
    timeoutSeconds: 5,
  });
  return {
    startupProbe: every(10, startMinutes * 6),
    livenessProbe: every(30, 5),
    readinessProbe: every(10, 2),
  };
}

function enclaveVariables({ enclaves }: Settings, program: string, sealFolder = "/tmp/seal"): Variables {
  if (enclaves === "sgx") return { MC_ENCLAVE_MODE: "gramine", MC_GRAMINE_MANIFEST: `/enclaves/${program}` };
  return { MC_ENCLAVE_MODE: "process", MC_DEVELOPMENT_ROOT: "/attestation", MC_SEAL_FOLDER: sealFolder };
}

function enclaveMounts({ enclaves }: Settings): VolumeMount[] {
  if (enclaves === "sgx") return [{ name: "aesmd", mountPath: "/var/run/aesmd" }];
  return [{ name: "attestation", mountPath: "/attestation" }];
}

/** Returns the sidecar that serves a server's metrics and admin page. */
export function adminGateway(settings: Settings): Container {
  return container(settings, {
    name: "admin",
    command: "admin-http-gateway",
    env: {
      MC_LISTEN_HOST: "0.0.0.0",
      MC_LISTEN_PORT: `${ADMIN_PORT}`,
      MC_ADMIN_URI: ADMIN_URI,
    },
    ports: { admin: ADMIN_PORT },
    memory: "256Mi",
  });
}

export interface PodOptions {
  readonly app: string;
  readonly name: string;
  readonly containers: readonly Container[];
  /** The sidecars, which start before the main containers and keep running alongside them. */
  readonly helpers?: readonly Container[];
  readonly volumes?: readonly Volume[];
  readonly hasEnclave?: boolean;
  /** True if the pod exits once it has succeeded. */
  readonly isJob?: boolean;
}

export function pod(settings: Settings, options: PodOptions): PodTemplateSpec {
  const { app, name, containers, helpers = [], volumes = [], hasEnclave = false, isJob = false } = options;
  const isSgx = hasEnclave && settings.enclaves === "sgx";
  const isSimulated = hasEnclave && !isSgx;
  const hasMetrics = containers.some(({ ports }) =>
    ports?.some(({ containerPort }) => containerPort === ADMIN_PORT),
  );
  return {
    metadata: {
      labels: { app, instance: name },
      annotations: {
        ...(hasMetrics ? { "prometheus.io/scrape": "true", "prometheus.io/port": `${ADMIN_PORT}` } : {}),
        ...(isSgx ? { "sgx.intel.com/quote-provider": containers[0]?.name ?? "" } : {}),
      },
    },
    spec: {
      ...spreadAcrossMachines(app),
      ...(isSgx ? SGX_MACHINES : {}),
      ...(isJob ? { restartPolicy: "OnFailure" } : {}),
      terminationGracePeriodSeconds: 60,
      automountServiceAccountToken: false,
      // Otherwise Kubernetes injects variables such as REDIS_PORT for every service in the namespace.
      enableServiceLinks: false,
      securityContext: {
        runAsNonRoot: true,
        runAsUser: USER_ID,
        runAsGroup: USER_ID,
        fsGroup: USER_ID,
        fsGroupChangePolicy: "OnRootMismatch",
        seccompProfile: { type: "RuntimeDefault" },
      },
      initContainers: [...(isSimulated ? [copyAttestationRoot(settings)] : []), ...helpers],
      containers: [...containers],
      volumes: [
        { name: "tmp", emptyDir: {} },
        ...(isSgx ? [{ name: "aesmd", emptyDir: {} }] : []),
        ...(isSimulated
          ? [
              { name: "attestation", emptyDir: {} },
              { name: "development-root", secret: { secretName: "development-root" } },
            ]
          : []),
        ...volumes,
      ],
    },
  };
}

const SGX_MACHINES: Pick<PodSpec, "nodeSelector" | "tolerations"> = {
  nodeSelector: { dcap: "true" },
  tolerations: [{ key: "dcap", operator: "Equal", value: "true", effect: "NoSchedule" }],
};

/** Returns scheduling rules that put each of an app's pods on a different machine and spread them across zones. */
function spreadAcrossMachines(app: string): Pick<PodSpec, "affinity" | "topologySpreadConstraints"> {
  const labelSelector = { matchLabels: { app } };
  return {
    affinity: {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: "kubernetes.io/hostname", labelSelector },
        ],
      },
    },
    topologySpreadConstraints: [
      {
        topologyKey: "topology.kubernetes.io/zone",
        maxSkew: 1,
        whenUnsatisfiable: "ScheduleAnyway",
        labelSelector,
      },
    ],
  };
}

/**
 * Returns an init container that copies the development attestation root shared by all simulated enclaves. The enclaves
 * require its files to be readable only by their owner.
 */
function copyAttestationRoot(settings: Settings): Container {
  return {
    name: "authority",
    image: settings.image,
    command: ["sh", "-c", "install -m 600 /development-root/* /attestation/"],
    volumeMounts: [
      { name: "development-root", mountPath: "/development-root", readOnly: true },
      { name: "attestation", mountPath: "/attestation" },
    ],
  };
}

/** Returns a claim template that gives each pod its own persistent volume. */
function disk({ storageClass }: Settings, name: string, storage: string): PersistentVolumeClaim {
  return {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name },
    spec: {
      storageClassName: storageClass,
      accessModes: ["ReadWriteOnce"],
      resources: { requests: { storage } },
    },
  };
}

export interface SetOptions extends PodOptions {
  readonly replicas?: number;
  /** The size of each persistent volume, keyed by volume name. */
  readonly disks: Readonly<Record<string, string>>;
}

export function statefulSet(settings: Settings, options: SetOptions): StatefulSet {
  const { name, app, replicas = 1, disks } = options;
  return {
    apiVersion: "apps/v1",
    kind: "StatefulSet",
    metadata: { name, labels: { app } },
    spec: {
      replicas,
      serviceName: name,
      podManagementPolicy: "Parallel",
      selector: { matchLabels: { app, instance: name } },
      template: pod(settings, options),
      volumeClaimTemplates: Object.entries(disks).map(([disk_, size]) => disk(settings, disk_, size)),
    },
  };
}

/** Returns a Deployment for stateless servers, which are replaced one pod at a time. */
export function deployment(settings: Settings, options: PodOptions, replicas: number): Deployment {
  const { name, app } = options;
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name, labels: { app } },
    spec: {
      replicas,
      // A surge pod would need an extra machine, because no two of these pods share one.
      strategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } },
      selector: { matchLabels: { app, instance: name } },
      template: pod(settings, options),
    },
  };
}

/**
 * Returns a Service. Unless it is headless, it routes each client to the same pod, which holds that client's session.
 */
export function service(
  name: string,
  ports: Readonly<Record<string, number>>,
  { isHeadless = false } = {},
): Service {
  return {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name },
    spec: {
      selector: { instance: name },
      ports: Object.entries(ports).map(([port, number]) => ({ name: port, port: number, targetPort: port })),
      ...(isHeadless
        ? { clusterIP: "None", publishNotReadyAddresses: true }
        : { sessionAffinity: "ClientIP" }),
    },
  };
}

/** Returns a disruption budget that allows only one of an app's pods to be evicted at a time. */
export function disruptionBudget(app: string): PodDisruptionBudget {
  return {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name: app },
    spec: { maxUnavailable: 1, selector: { matchLabels: { app } } },
  };
}

export interface Route {
  readonly path: string;
  readonly service: string;
  readonly port: string;
}

/**
 * Returns an Ingress that terminates TLS and uses a cookie to route each wallet to the server that holds its session.
 */
export function ingress(name: string, host: string, routes: readonly Route[]): Ingress {
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: {
      name,
      annotations: {
        "haproxy.org/server-proto": "h2",
        "haproxy.org/cookie-persistence": "mobilecoin-server",
        "haproxy.org/timeout-client": "239s",
        "haproxy.org/timeout-server": "239s",
      },
    },
    spec: {
      ingressClassName: "haproxy",
      tls: [{ hosts: [host], secretName: `${name}-tls` }],
      rules: [
        {
          host,
          http: {
            paths: routes.map(({ path, service: to, port }) => ({
              path,
              pathType: "Prefix",
              backend: { service: { name: to, port: { name: port } } },
            })),
          },
        },
      ],
    },
  };
}
