/**
 * A temporary Kubernetes control plane on loopback. Its programs get a dedicated home directory and kubeconfig, and inherit
 * only `PATH`, so they cannot reach a cluster that the developer has configured.
 */

import { execFile, spawn } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { closeSync, mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { promisify } from "node:util";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { eventually } from "../../testkit/time/wait-until.ts";
import { ROOT } from "../deployment/paths.ts";

export const LOGS = join(ROOT, ".state/helm-test");
/** The controllers that create and delete pods and volume claims, and the one that permits evictions. */
const CONTROLLERS = [
  "statefulset",
  "deployment",
  "replicaset",
  "job",
  "serviceaccount",
  "garbage-collector",
  "persistentvolumeclaim-protection",
  "disruption",
];

export class ControlPlane implements AsyncDisposable {
  readonly #directory = mkdtempSync(join(tmpdir(), "helm-test-"));
  readonly #kubeconfig = join(this.#directory, "kubeconfig");
  readonly #options = {
    cwd: this.#directory,
    // All of the programs are written in Go, and use less CPU time if they collect garbage less often.
    env: { PATH: process.env.PATH, HOME: this.#directory, KUBECONFIG: this.#kubeconfig, GOGC: "400" },
  };
  readonly #servers = new AsyncDisposableStack();
  readonly #signal: AbortSignal;
  readonly #token = randomUUID();
  #url = "";

  constructor(signal: AbortSignal) {
    this.#signal = signal;
  }

  async start(): Promise<void> {
    const [clientPort, peerPort, apiPort] = await freePorts(3);
    const [client, peer] = [`http://127.0.0.1:${clientPort}`, `http://127.0.0.1:${peerPort}`];
    this.#url = `https://127.0.0.1:${apiPort}`;
    this.#writeCredentials(this.#url, this.#token);
    this.#serve("etcd", {
      "data-dir": "etcd",
      "unsafe-no-fsync": "true",
      "listen-client-urls": client,
      "advertise-client-urls": client,
      "listen-peer-urls": peer,
      "initial-advertise-peer-urls": peer,
      "initial-cluster": `default=${peer}`,
    });
    this.#serve("kube-apiserver", {
      "etcd-servers": client,
      "bind-address": "127.0.0.1",
      "advertise-address": "127.0.0.1",
      // The reconciler rejects a loopback address.
      "endpoint-reconciler-type": "none",
      "secure-port": `${apiPort}`,
      "cert-dir": ".",
      "anonymous-auth": "false",
      "authorization-mode": "RBAC",
      "token-auth-file": "tokens.csv",
      "service-account-issuer": this.#url,
      "service-account-key-file": "accounts.key",
      "service-account-signing-key-file": "accounts.key",
      "service-cluster-ip-range": "10.96.0.0/16",
    });
    await this.eventually(() => this.run("kubectl", ["get", "--raw", "/readyz"]));
    this.#serve("kube-controller-manager", {
      kubeconfig: this.#kubeconfig,
      "secure-port": "0",
      "leader-elect": "false",
      "kube-api-qps": "200",
      controllers: CONTROLLERS.map((name) => `${name}-controller`).join(),
    });
  }

  /** Runs a client against this control plane and returns its output. Throws with its error output if it fails. */
  async run(client: "helm" | "kubectl" | "bash", args: readonly string[], input?: string): Promise<string> {
    const options = { ...this.#options, signal: this.#signal, timeout: 300_000, maxBuffer: 2 ** 26 };
    const running = promisify(execFile)(client, args, options);
    // A client that exits without reading its input reports its own error.
    running.child.stdin?.on("error", () => undefined).end(input);
    return (await running).stdout;
  }

  /** Calls the API server without starting a process, and returns its JSON response, which may describe an error. */
  async call(method: "GET" | "POST" | "PATCH" | "DELETE", path: string, body?: object): Promise<unknown> {
    const data = body === undefined ? "" : JSON.stringify(body);
    const headers = {
      authorization: `Bearer ${this.#token}`,
      "content-length": Buffer.byteLength(data),
      "content-type": method === "PATCH" ? "application/merge-patch+json" : "application/json",
    };
    const ca = readFileSync(join(this.#directory, "apiserver.crt"));
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request(this.#url + path, { method, headers, ca, signal: this.#signal }, resolve)
        .on("error", reject)
        .end(data);
    });
    return json(response);
  }

  /** Retries a function until the control plane has caught up. */
  eventually<T>(attempt: () => Promise<T>): Promise<T> {
    return eventually(attempt, { intervalMs: 1_000, timeoutMs: 120_000, signal: this.#signal });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#servers.disposeAsync();
    rmSync(this.#directory, { recursive: true });
  }

  #writeCredentials(server: string, token: string): void {
    const write = (name: string, text: string | Buffer) =>
      writeFileSync(join(this.#directory, name), text, { mode: 0o600 });
    const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
    write("accounts.key", privateKey.export({ type: "sec1", format: "pem" }));
    write("tokens.csv", `${token},test,test,system:masters\n`);
    const config = {
      apiVersion: "v1",
      kind: "Config",
      clusters: [{ name: "test", cluster: { server, "certificate-authority": "apiserver.crt" } }],
      users: [{ name: "test", user: { token } }],
      contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
      "current-context": "test",
    };
    write("kubeconfig", JSON.stringify(config));
  }

  #serve(program: string, flags: Readonly<Record<string, string>>): void {
    mkdirSync(LOGS, { recursive: true });
    const log = openSync(join(LOGS, `${program}.log`), "w");
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    const server = spawn(program, args, { ...this.#options, stdio: ["ignore", log, log] });
    closeSync(log);
    const closed = new Promise((resolve) => server.once("close", resolve));
    this.#servers.defer(async () => {
      server.kill("SIGKILL");
      await closed;
    });
  }
}
