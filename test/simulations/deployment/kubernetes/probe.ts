import { once } from "node:events";
import { connect } from "node:net";
import { createClient } from "@connectrpc/connect";
import { grpcTransport } from "@mobilecoin-ts/service";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health, HealthCheckResponse_ServingStatus } from "@mobilecoin-ts/wire/gen/health_pb";
import type { Probe } from "../../../testkit/kubernetes/pod-schema.ts";
import type { Container } from "../sandbox/container.ts";

/** Runs a probe once, from outside the pod as the kubelet does, and returns whether it succeeded. */
export function passes(probe: Probe, address: string, container: Container): Promise<boolean> {
  return run(probe, address, container).catch(() => false);
}

async function run(
  { grpc, httpGet, tcpSocket, exec }: Probe,
  address: string,
  container: Container,
): Promise<boolean> {
  if (grpc !== undefined) {
    using transport = grpcTransport(new ServiceUri("admin", `insecure-mca://${address}:${grpc.port}/`));
    const { status } = await createClient(Health, transport).check({ service: grpc.service });
    return status === HealthCheckResponse_ServingStatus.SERVING;
  }
  if (httpGet !== undefined) {
    const response = await fetch(`http://${address}:${httpGet.port}${httpGet.path}`);
    await response.body?.cancel();
    return response.ok;
  }
  if (tcpSocket !== undefined) {
    const socket = connect(tcpSocket.port, address);
    await once(socket, "connect").finally(() => socket.destroy());
    return true;
  }
  if (exec === undefined) return false;
  await container.exec(exec.command);
  return true;
}
