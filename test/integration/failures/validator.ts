import { createClient } from "@connectrpc/connect";
import { Devnet, type NetworkPlan, type NodePlan } from "@mobilecoin-ts/devnet";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import {
  Health,
  HealthCheckResponse_ServingStatus as ServingStatus,
} from "@mobilecoin-ts/wire/gen/health_pb";
import { AlertObserver, doctorFindings } from "../../testkit/monitoring/observer.ts";

/** Writes the files of a single-node network, for `validatorCommand`. */
export async function planSingleNode(dataDir: string): Promise<{ plan: NetworkPlan; node: NodePlan }> {
  await using devnet = await Devnet.start(dataDir, { topology: "single", anyPorts: true });
  const { plan } = devnet;
  return { plan, node: plan.nodes[0]! };
}

/** Returns the gRPC health status of a local port: `SERVING`, `NOT_SERVING` or `unreachable`. */
export async function healthOf(port: number): Promise<string> {
  const transport = grpcTransport(new ServiceUri("consensusClient", `insecure-mc://127.0.0.1:${port}/`));
  try {
    const { status } = await createClient(Health, transport).check({});
    return status === ServingStatus.SERVING ? "SERVING" : "NOT_SERVING";
  } catch {
    return "unreachable";
  } finally {
    await transport.close();
  }
}

export function alertsOf({ adminPort }: NodePlan): AlertObserver {
  return new AlertObserver([{ job: "consensus", url: `http://127.0.0.1:${adminPort}/metrics` }]);
}

/** Returns doctor's findings for a node's client and admin ports, one per line. */
export async function diagnosisOf({ clientPort, adminPort }: NodePlan): Promise<string> {
  const uris = [`insecure-mc://127.0.0.1:${clientPort}/`, `insecure-mca://127.0.0.1:${adminPort}/`];
  return (await doctorFindings(...uris)).join("\n");
}
