import { spawn } from "node:child_process";
import { once } from "node:events";
import { openSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { connect } from "node:net";
import { join } from "node:path";
import { DEVELOPMENT_CERTIFICATE_FILE, readAttestationRoot } from "@mobilecoin-ts/attestation/files";
import { readNetworkPlan } from "@mobilecoin-ts/devnet/access";
import { authorityFolder, describeNodes, nodeArchiveFolder } from "@mobilecoin-ts/devnet/internal";
import { formatNetwork } from "@mobilecoin-ts/sdk/internal/network";
import { ROOT } from "../paths.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { relay } from "./relay.ts";

const CLI = join(ROOT, "bin/mobilecoin.mjs");
const ARCHIVE_PORT = 8080;

export interface PrivateNetwork {
  /** The file that describes the network. */
  readonly description: string;
  readonly archiveUrl: string;
  readonly developmentRoot: string;
  /** The validator's ledger directory. */
  readonly ledger: string;
}

/** Starts a devnet without Fog in `directory`, and makes its validator and its archive available to the machines. */
export async function startPrivateNetwork(sandbox: Sandbox, directory: string): Promise<PrivateNetwork> {
  const dataDir = join(directory, "devnet-data");
  const log = openSync(join(sandbox.logs, "devnet.log"), "w");
  const flags = ["--no-fog", "--no-prompt", "--nodes", "1", "--data-dir", dataDir];
  spawn(process.execPath, [CLI, "devnet", ...flags], { stdio: ["ignore", log, log] }).on("exit", (status) =>
    sandbox.fail(new Error(`the devnet exited with status ${status}`)),
  );
  // The devnet reports its status while it is still starting. It has written all of its files once its validator listens.
  const { plan, node } = await sandbox.eventually(async () => {
    const plan = readNetworkPlan(dataDir);
    const [node] = plan.nodes;
    if (node === undefined) throw new Error("the devnet has no validator");
    const socket = connect(node.clientPort, "127.0.0.1");
    await once(socket, "connect");
    socket.destroy();
    return { plan, node };
  });

  const address = sandbox.network.addLocalAddress(["validator"]);
  await relay({ host: address, port: node.clientPort }, { host: "127.0.0.1", port: node.clientPort });
  const archive = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? "", "http://validator");
    readFile(join(nodeArchiveFolder(node), pathname)).then(
      (content) => response.end(content),
      () => response.writeHead(404).end(),
    );
  });
  await once(archive.listen(ARCHIVE_PORT, address), "listening");

  const developmentRoot = authorityFolder(dataDir);
  const root = await readAttestationRoot(join(developmentRoot, DEVELOPMENT_CERTIFICATE_FILE));
  const consensus = [
    `insecure-mc://${address}:${node.clientPort}/?responder-id=localhost:${node.clientPort}`,
  ];
  const description = join(directory, "network.json");
  writeFileSync(description, formatNetwork({ ...describeNodes(plan, root.der), consensus }));
  return {
    description,
    archiveUrl: `http://${address}:${ARCHIVE_PORT}/`,
    developmentRoot,
    ledger: join(node.folder, "ledger"),
  };
}
