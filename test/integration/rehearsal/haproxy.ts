/**
 * HAProxy with the paths, cookies, timeouts and handshake limit of the public services' ingresses. The facts come from
 * the charts in `.internal-ci/helm` of mobilecoinfoundation/mobilecoin.
 */

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { waitUntil } from "../../testkit/time/wait-until.ts";

export const hasHaproxy = spawnSync("haproxy", ["-v"]).status === 0;

/** The gRPC services that each ingress exposes, and its session cookie. The streaming router APIs are not exposed. */
const INGRESSES = {
  consensus: {
    services: [
      "attest.AttestedApi",
      "build_info.BuildInfoApi",
      "consensus_common.BlockchainAPI",
      "consensus_client.ConsensusClientAPI",
    ],
    cookie: undefined,
  },
  report: { services: ["report.ReportAPI"], cookie: undefined },
  view: { services: ["fog_view.FogViewAPI"], cookie: "VIEW" },
  ledger: {
    services: [
      "fog_ledger.FogBlockAPI",
      "fog_ledger.FogKeyImageAPI",
      "fog_ledger.FogMerkleProofAPI",
      "fog_ledger.FogUntrustedTxOutApi",
    ],
    cookie: "LEDGER",
  },
} as const;

export interface Backend {
  readonly kind: keyof typeof INGRESSES | "archive";
  /** The `host:port` of each replica. */
  readonly replicas: readonly string[];
}

/** One public host name. */
export interface Host {
  readonly socketPath: string;
  readonly backends: readonly Backend[];
}

export interface LoggedRequest {
  readonly path: string;
  readonly status: number;
  /** The size of the request and the response, with headers and without TLS. */
  readonly bytes: number;
}

export interface Haproxy extends AsyncDisposable {
  /** Returns all requests that have finished. */
  readLog(): LoggedRequest[];
}

/** @param pem The certificate and its private key. */
export async function startHaproxy(directory: string, pem: string, hosts: readonly Host[]): Promise<Haproxy> {
  writeFileSync(join(directory, "haproxy.pem"), pem);
  writeFileSync(join(directory, "haproxy.cfg"), [DEFAULTS, ...hosts.map(formatHost), ""].join("\n"));
  // HAProxy would drop log lines if it wrote them to a full pipe.
  const logFile = join(directory, "haproxy.log");
  const log = openSync(logFile, "w");
  const child = spawn("haproxy", ["-db", "-f", "haproxy.cfg"], {
    cwd: directory,
    stdio: ["ignore", log, "inherit"],
  });
  closeSync(log);
  const exited = once(child, "exit");
  await waitUntil("HAProxy's sockets", () => {
    if ((child.exitCode ?? child.signalCode) !== null)
      throw new Error("HAProxy did not start; see its output above");
    return hosts.every(({ socketPath }) => existsSync(socketPath));
  });
  return {
    readLog: () =>
      Array.from(
        readFileSync(logFile, "utf8").matchAll(/^request (\/\S*) (-?\d+) (\d+) (\d+)\n/gm),
        ([, path = "", status, sent, received]) => ({
          path,
          status: Number(status),
          bytes: Number(sent) + Number(received),
        }),
      ),
    async [Symbol.asyncDispose]() {
      child.kill();
      await exited;
    },
  };
}

const DEFAULTS = `
global
  nbthread 1
  maxconn 400
  log stdout format raw local0
defaults
  mode http
  log global
  log-format "request %HPO %ST %U %B"
  balance roundrobin
  http-reuse aggressive
  option abortonclose
  timeout connect 60s
  timeout client 239s
  timeout server 239s
  timeout http-keep-alive 120s
backend unrouted
  http-request return status 404`;

function formatHost({ socketPath, backends }: Host, index: number): string {
  const routes = backends.flatMap(listRoutes);
  // All clients count as one address for the limit on consensus handshakes, as the users of a gateway do.
  return `
frontend host${index}
  bind unix@${socketPath} ssl crt haproxy.pem alpn h2,http/1.1
  stick-table type integer size 1 expire 1m store http_req_rate(1m)
  acl is_handshake path_beg /attest.AttestedApi /gw/attest.AttestedApi
  http-request track-sc0 int(1) if is_handshake
  http-request deny deny_status 429 if is_handshake { sc_http_req_rate(0) gt 60 }
  default_backend unrouted
  ${routes.map(({ paths }, i) => `use_backend route${index}.${i} if { path_beg ${paths.join(" ")} }`).join("\n  ")}
${routes.map(({ settings }, i) => [`backend route${index}.${i}`, ...settings].join("\n  ")).join("\n")}`;
}

function listRoutes({ kind, replicas }: Backend): { paths: string[]; settings: string[] }[] {
  const servers = replicas.map((address, i) => `server replica${i} ${address}`);
  if (kind === "archive") return [{ paths: ["/"], settings: servers }];
  const { services, cookie } = INGRESSES[kind];
  // A public replica has one port per protocol, so its cookie for one protocol is not valid for the other.
  const pin = (protocol: string) =>
    cookie === undefined
      ? []
      : [`cookie ${cookie} insert indirect nocache dynamic`, `dynamic-cookie-key ${protocol}`];
  return [
    {
      paths: services.map((service) => `/${service}`),
      settings: [...pin("grpc"), ...servers.map((server) => `${server} proto h2`)],
    },
    {
      paths: services.map((service) => `/gw/${service}`),
      settings: [...pin("http"), "http-request replace-path ^/gw(/.*) \\1", ...servers],
    },
  ];
}
