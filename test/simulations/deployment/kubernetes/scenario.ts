import { deepEqual } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setDefaultCACertificates } from "node:tls";
import { INGRESS_NAMESPACE } from "../../../testkit/kubernetes/network-policy.ts";
import type { Image } from "../images/image.ts";
import { mobilecoinImage, precompile, SERVICE_USER } from "../images/mobilecoin-image.ts";
import { postgresImage, seaweedImage } from "../images/stand-ins.ts";
import { Payments } from "../payment.ts";
import { Operator } from "../sandbox/operator.ts";
import type { Checks, Sandbox } from "../sandbox/sandbox.ts";
import { Cluster } from "./cluster.ts";
import { helm } from "./helm.ts";
import { checkExplorer, checkOverseer, checkWalletService, readGatewayNetwork } from "./http-checks.ts";
import { kubectl } from "./kubectl.ts";
import { Storage } from "./storage.ts";

/** The capacities of Fog's oblivious maps. Only these values differ from the example, which needs over 20 GB. */
const CAPACITIES = ["MC_OMAP_CAPACITY", "MC_OBLIVIOUS_OUTPUTS", "MC_USER_CAPACITY"];

/** Deploys the chart's `simulated` example as the manual describes, uses the network, and then disturbs it. */
export function* kubernetesScenario(sandbox: Sandbox): Checks {
  const directory = sandbox.newDirectory();
  const authority = createWildcardCertificate(directory);
  setDefaultCACertificates([authority]);
  const images = new Map([
    ["postgres", postgresImage(sandbox.newDirectory(), SERVICE_USER)],
    ["seaweedfs", seaweedImage(sandbox.newDirectory())],
  ]);
  const image = (name: string): Image => {
    const found = images.get(name.replaceAll(/^.*\/|:.*$/g, ""));
    if (found === undefined) throw new Error(`the test has no stand-in for the image ${name}`);
    return found;
  };
  const overrides = new Map(CAPACITIES.map((name) => [name, "4096"]));
  const kubelet = { sandbox, storage: new Storage(sandbox), image, overrides };
  const cluster = new Cluster(kubelet, INGRESS_NAMESPACE);

  yield [
    "the Containerfile builds an image",
    () => images.set("mobilecoin-ts", mobilecoinImage(sandbox, authority)),
  ];
  copyFileSync(join(sandbox.deploy, "helm/examples/simulated.yaml"), join(directory, "my-values.yaml"));
  const operator = new Operator(sandbox, {
    image: image("mobilecoin-ts"),
    tools: {
      helm: (args) => helm(sandbox.deploy, directory, args),
      kubectl: (args) => kubectl(cluster, directory, args),
    },
    directory,
  });
  yield [
    "the manual creates the network's files",
    () => Promise.all([operator.createNetworkFiles(), precompile(sandbox, image("mobilecoin-ts"))]),
  ];
  yield [
    "the manual starts every pod and job",
    async () => {
      for (const section of ["configure", "without-a-helm-release", "activate-fog"])
        await operator.follow(`kubernetes.md#${section}`);
    },
  ];

  const [node1, node2, node3] = [cluster.pod("node1-0"), cluster.pod("node2-0"), cluster.pod("node3-0")];
  const payments = new Payments(sandbox, directory);
  const requireAlive = async () => {
    deepEqual((await Promise.all(cluster.pods.map((pod) => pod.failing("livenessProbe")))).flat(), []);
  };
  yield [
    "every server pod serves its metrics",
    async () => {
      for (const pod of cluster.pods) {
        for (const { containerPort } of pod.ports.filter(({ name }) => name.startsWith("admin"))) {
          await sandbox.eventually(async () => {
            const { ok, status } = await fetch(`http://${pod.address}:${containerPort}/metrics`);
            if (!ok) throw new Error(`the metrics of ${pod.name}:${containerPort} have status ${status}`);
          });
        }
      }
    },
  ];
  yield [
    "a Fog account receives a payment while one validator is stopped",
    async () => {
      await node3.stop();
      await payments.fromTreasury();
    },
  ];
  yield [
    "that validator restarts on its volume and catches up from the archives",
    async () => {
      await node3.start();
      await node3.exec(
        "mobilecoin consensus-tool wait-for-block --index 1 insecure-mc://localhost:3223/".split(" "),
      );
    },
  ];
  yield ["phones find the payment through one Fog URL", () => payments.checkPhones("fog://fog.example.com")];
  yield ["the explorer serves its page and the new block", () => checkExplorer(sandbox)];
  yield ["the wallet service has the new block, and requires its API key", () => checkWalletService(cluster)];
  yield ["the overseer is enabled and reaches both ingest servers", () => checkOverseer(cluster)];
  yield [
    "liveness probes pass without a quorum or a database",
    async () => {
      const database = cluster.pod("recovery-database-0");
      await Promise.all([node2.stop(), node3.stop(), database.stop()]);
      await sandbox.eventually(async () =>
        deepEqual(await node1.failing("readinessProbe"), ["node1-0/consensus-node"]),
      );
      await requireAlive();
      await database.start();
    },
  ];
  yield [
    "the Fog account pays a user of the gateway once the quorum and the database are back",
    async () => {
      await node3.start();
      await cluster.waitFor("statefulset/node3");
      await payments.fromFogAccount(await readGatewayNetwork());
    },
  ];
}

/** Creates the `tls.crt` and `tls.key` that the manual expects, and returns the self-signed certificate. */
function createWildcardCertificate(directory: string): string {
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tls.key -out tls.crt";
  const names = "-subj /CN=example.com -addext subjectAltName=DNS:*.example.com";
  execFileSync("openssl", `${request} ${names}`.split(" "), { cwd: directory, stdio: "pipe" });
  return readFileSync(join(directory, "tls.crt"), "utf8");
}
