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
import { RESOURCES, type Resources } from "./resources.ts";
import type { Settings } from "./settings.ts";
import { AESMD, AESMD_SOCKET, ENCLAVE_MEMORY, QUOTE_PROVIDER, SGX_MACHINES, SGX_VOLUMES } from "./sgx.ts";

/** The id of the image's unprivileged user. */
const USER_ID = 10_001;
const ADMIN_PORT = 8000;
const ADMIN_URI = "insecure-mca://127.0.0.1:8001/";
/** The environment that makes a server's admin API available to its gateway sidecar. */
export const ADMIN = { MC_ADMIN_LISTEN_URI: ADMIN_URI };

const ATTESTATION: VolumeMount = { name: "attestation", mountPath: "/attestation" };

export type Variables = Readonly<Record<string, string>>;

/** A MobileCoin server that runs as one container in a pod. */
export interface Server {
  readonly name: string;
  /** The subcommand and arguments that follow `mobilecoin`. */
  readonly command: string;
  readonly env: Variables;
  /** The variables whose values Kubernetes provides. They come before `env`, which can refer to them. */
  readonly references?: readonly EnvVar[];
  /** The secrets whose entries become environment variables. */
  readonly secrets?: readonly string[];
  readonly ports?: Readonly<Record<string, number>>;
  readonly mounts?: Readonly<Record<string, string>>;
  /** The port that serves the gRPC health service. */
  readonly healthPort?: number;
  /** The maximum startup time, in minutes. Defaults to 5. */
  readonly startMinutes?: number;
  readonly resources: Resources;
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

/**
 * Adds the settings that all containers share: resources, a writable `/tmp`, and a security context that satisfies the
 * restricted pod security profile.
 */
export function restricted(own: Container, { cpu, memory }: Resources, hasSgxDevice = false): Container {
  const epc = hasSgxDevice ? ENCLAVE_MEMORY : {};
  return {
    ...own,
    resources: { requests: { cpu, memory, ...epc }, limits: { memory, ...epc } },
    securityContext: {
      allowPrivilegeEscalation: false,
      readOnlyRootFilesystem: true,
      capabilities: { drop: ["ALL"] },
    },
    volumeMounts: [{ name: "tmp", mountPath: "/tmp" }, ...(own.volumeMounts ?? [])],
  };
}

export function container(settings: Settings, server: Server): Container {
  const { name, command, env, references = [], secrets = [], ports = {}, mounts = {}, enclave } = server;
  const own: Container = {
    name,
    image: settings.image,
    args: command.split(" "),
    env: [
      ...references,
      ...variables(env),
      ...(enclave === undefined ? [] : enclaveVariables(settings, enclave, server.sealFolder)),
    ],
    ...(secrets.length === 0 ? {} : { envFrom: secrets.map((secret) => ({ secretRef: { name: secret } })) }),
    ports: Object.entries(ports).map(([port, containerPort]) => ({ name: port, containerPort })),
    ...probes(server),
    volumeMounts: [
      ...(enclave === undefined ? [] : [settings.enclaves === "sgx" ? AESMD_SOCKET : ATTESTATION]),
      ...Object.entries(mounts).map(([volume, mountPath]) => volumeMount(volume, mountPath)),
    ],
  };
  return restricted(own, server.resources, enclave !== undefined && settings.enclaves === "sgx");
}

/** Returns a variable that is set only if a ConfigMap has an entry of the same name. */
export function optionalVariable(configMap: string, name: string): EnvVar {
  return { name, valueFrom: { configMapKeyRef: { name: configMap, key: name, optional: true } } };
}

/** A volume with the network's origin block, laid out as an archive. */
export const ORIGIN_VOLUME: Volume = {
  name: "origin",
  configMap: {
    name: "origin",
    items: [{ key: "block.pb", path: "00/00/00/00/00/00/00/0000000000000000.pb" }],
  },
};

/**
 * Returns an init container that creates a ledger from `ORIGIN_VOLUME`, because the containers that read a ledger exit
 * if it does not exist. It leaves an existing ledger unchanged.
 */
export function importOrigin(settings: Settings, ledger: string, mounts: Variables): Container {
  return container(settings, {
    name: "origin",
    command: `ledger import ${ledger} /origin`,
    env: {},
    mounts: { ...mounts, origin: "/origin" },
    resources: RESOURCES.small,
  });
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

/**
 * Returns a server's probes. Only readiness uses the server's overall status. The `liveness` service is serving whenever
 * the process responds, because a restart does not help a server that is loading, full, behind or without a quorum.
 */
function probes({
  healthPort,
  startMinutes = 5,
}: Server): Pick<Container, `${string}Probe` & keyof Container> {
  if (healthPort === undefined) return {};
  const every = (periodSeconds: number, failureThreshold: number, service?: string): Probe => ({
    grpc: { port: healthPort, ...(service === undefined ? {} : { service }) },
    periodSeconds,
    failureThreshold,
    timeoutSeconds: 5,
  });
  return {
    startupProbe: every(10, startMinutes * 6, "liveness"),
    livenessProbe: every(30, 5, "liveness"),
    readinessProbe: every(10, 2),
  };
}

function enclaveVariables({ enclaves }: Settings, program: string, sealFolder = "/tmp/seal"): EnvVar[] {
  if (enclaves === "simulated") {
    const root = ATTESTATION.mountPath;
    return variables({ MC_ENCLAVE_MODE: "process", MC_DEVELOPMENT_ROOT: root, MC_SEAL_FOLDER: sealFolder });
  }
  return [
    ...variables({ MC_ENCLAVE_MODE: "gramine", MC_GRAMINE_MANIFEST: `/enclaves/${program}` }),
    optionalVariable("pccs", "MC_PCCS_URL"),
  ];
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
    resources: RESOURCES.small,
  });
}

export interface PodOptions {
  readonly app: string;
  readonly name: string;
  readonly containers: readonly Container[];
  /** The init containers and sidecars, which start in order before the main containers. */
  readonly helpers?: readonly Container[];
  readonly volumes?: readonly Volume[];
  readonly hasEnclave?: boolean;
  /**
   * True if several containers open the same LMDB database. LMDB identifies processes by id, so those containers must
   * share a PID namespace.
   */
  readonly sharesDatabase?: boolean;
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
        ...(isSgx ? QUOTE_PROVIDER : {}),
      },
    },
    spec: {
      ...spreadAcrossMachines(app),
      ...(isSgx ? SGX_MACHINES : {}),
      ...(isJob ? { restartPolicy: "OnFailure" } : {}),
      ...(options.sharesDatabase === true ? { shareProcessNamespace: true } : {}),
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
      containers: [
        ...containers,
        ...(isSgx ? [restricted({ ...AESMD, image: settings.image }, RESOURCES.small, true)] : []),
      ],
      volumes: [
        { name: "tmp", emptyDir: {} },
        ...(isSgx ? SGX_VOLUMES : []),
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
  const copy = {
    name: "authority",
    image: settings.image,
    command: ["sh", "-c", "install -m 600 /development-root/* /attestation/"],
    volumeMounts: [{ name: "development-root", mountPath: "/development-root", readOnly: true }, ATTESTATION],
  };
  return restricted(copy, RESOURCES.small);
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

export interface ServiceOptions {
  /** The workload whose pods receive the traffic. Defaults to the Service's name. */
  readonly instance?: string;
  /**
   * True if the Service connects peers. It then has no virtual address, and also routes to pods that are not ready,
   * because a server may need its peers in order to become ready.
   */
  readonly isForPeers?: boolean;
}

/** Returns a Service. Unless it connects peers, it routes each client to the pod that holds that client's session. */
export function service(
  name: string,
  ports: Readonly<Record<string, number>>,
  { instance = name, isForPeers = false }: ServiceOptions = {},
): Service {
  // Recent HAProxy controllers ignore this annotation on an Ingress. Services that share a host need distinct cookies.
  const annotations = { "haproxy.org/cookie-persistence": `mobilecoin-${name}` };
  return {
    apiVersion: "v1",
    kind: "Service",
    metadata: "client" in ports && !isForPeers ? { name, annotations } : { name },
    spec: {
      selector: { instance },
      ports: Object.entries(ports).map(([port, number]) => ({ name: port, port: number, targetPort: port })),
      ...(isForPeers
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

/** Returns an Ingress that terminates TLS. */
export function ingress(name: string, host: string, routes: readonly Route[]): Ingress {
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: {
      name,
      annotations: {
        "haproxy.org/server-proto": "h2",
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
