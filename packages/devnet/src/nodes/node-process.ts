// The entry point of a node's child process. The child receives commands from the network's process and exits when that
// process exits.
import { compileEarly, usefulValidationThreads } from "@mobilecoin-ts/consensus/node";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { isPortTaken } from "@mobilecoin-ts/service/ports";
import { readNetworkPlan } from "../plan/network-file.ts";
import type { NodeHost, NodeReply, NodeRequest } from "./node-host.ts";
import { runNode } from "./run-node.ts";

function reply(message: NodeReply): Promise<void> {
  return new Promise((resolve) => {
    if (process.send === undefined || !process.connected) resolve();
    else process.send(message, () => resolve());
  });
}

async function handleRequest(host: NodeHost, request: NodeRequest): Promise<void> {
  switch (request.kind) {
    case "status": {
      const { user, system } = process.cpuUsage();
      const status = { ...(await host.status()), cpuMs: (user + system) / 1000 };
      return reply({ kind: "done", id: request.id, status });
    }
    case "cutOff":
      await host.cutOff(request.peers);
      return reply({ kind: "done", id: request.id });
    case "fail":
      await host.fail(request.faults);
      return reply({ kind: "done", id: request.id });
    case "stop":
      await host.stop();
      await reply({ kind: "done", id: request.id });
      process.exit(0);
  }
}

function isRequest(message: unknown): message is NodeRequest {
  return typeof message === "object" && message !== null && "kind" in message && "id" in message;
}

function fatal(error: unknown): void {
  process.stderr.write(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
  process.exit(1);
}

async function main(dataDir: string, name: string): Promise<void> {
  const plan = readNetworkPlan(dataDir);
  const node = plan.nodes.find((planned) => planned.name === name);
  if (node === undefined) throw new Error(`the network in ${dataDir} has no node ${name}`);
  // The network's process may exit before the node has started.
  const disconnected = new Promise<void>((resolve) => process.once("disconnect", resolve));
  if (!process.connected) throw new Error("a node process must be started by its network, not directly");
  const enclaveWorkers = usefulValidationThreads(plan.nodes.length);
  const host = await runNode(plan, node, fatal, { enclaveWorkers });
  if (plan.nodes.length > 1) compileEarly();
  process.on("message", (message: unknown) => {
    if (isRequest(message)) handleRequest(host, message).catch(fatal);
  });
  disconnected.then(() => host.stop()).then(() => process.exit(0), fatal);
  await reply({ kind: "ready" });
}

const [dataDir, name] = process.argv.slice(2);
if (dataDir === undefined || name === undefined) fatal("usage: node-process DATA_DIR NODE");
else {
  main(dataDir, name).catch(async (error: unknown) => {
    const message = reasonOf(error);
    await reply({ kind: "failed", message, portTaken: isPortTaken(error) });
    fatal(error);
  });
}
