import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey, formatKeyFile } from "@mobilecoin-ts/account";
import { formatNetwork } from "@mobilecoin-ts/sdk";
import { startServer } from "@mobilecoin-ts/service";
import { MemoryFogNetwork } from "../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";
import { MemoryServer, networkOf } from "../../../packages/wallet/sdk/src/testing/memory-server.ts";

export const MOB = 10n ** 12n;

/**
 * Starts a network that is not a devnet, and creates a data directory with two unencrypted accounts: `ann`, which uses
 * Fog, and `bob`, which does not. Each has 10 MOB.
 *
 * @param host The host name under which the network file lists the loopback server.
 */
export async function startCliNetwork(host = "127.0.0.1") {
  const memory = await MemoryFogNetwork.create();
  const services = await MemoryServer.start(memory);
  const server = await startServer({
    listen: { host: "127.0.0.1", port: 0 },
    routes: (router) => {
      services.routes(router);
      memory.reports.routes(router);
    },
  });
  const { port } = server;
  const fog = memory.reports.fogAt(`insecure-fog://${host}:${port}`);
  const dataDir = mkdtempSync(join(tmpdir(), "cli-network-"));
  const file = join(dataDir, "description.json");
  writeFileSync(
    file,
    formatNetwork({ ...networkOf(memory, new Map([[port, services]])), fog }).replaceAll("127.0.0.1", host),
  );
  mkdirSync(join(dataDir, "accounts"));
  memory.fund(AccountKey.fromRootEntropy(new Uint8Array(32)).defaultSubaddress, Array<bigint>(30).fill(1n));
  const addAccount = (name: string, seed: number, hasFog: boolean) => {
    const rootEntropy = new Uint8Array(32).fill(seed);
    writeFileSync(
      join(dataDir, `accounts/${name}.json`),
      formatKeyFile({ kind: "rootEntropy", rootEntropy, ...(hasFog && { fog }) }),
    );
    const address = AccountKey.fromRootEntropy(rootEntropy, hasFog ? fog : undefined).defaultSubaddress;
    memory.fund(address, [10n * MOB]);
    return address;
  };
  return {
    memory,
    port,
    dataDir,
    file,
    ann: addAccount("ann", 1, true),
    bob: addAccount("bob", 2, false),
    stopServer: () => server.close(),
    async [Symbol.asyncDispose]() {
      await server.close();
      rmSync(dataDir, { recursive: true });
    },
  };
}
