// Runs the wallet service under test. Arguments: DIRECTORY JSON_RPC_PORT GATEWAY_PORT GRPC_PORT [API_KEY]. The service
// uses an in-memory ledger as its network, so it never makes outgoing connections.
import { AccountKey } from "@mobilecoin-ts/account";
import { MemoryLedger } from "@mobilecoin-ts/sdk/testing";
import { createLogger } from "@mobilecoin-ts/service";
import { startWalletService } from "@mobilecoin-ts/wallet-service";
import { serveParent } from "../serve-parent.ts";

const MOB = 10n ** 12n;
const host = "127.0.0.1";
const [directory = "", port, gatewayPort, grpcPort, apiKey] = process.argv.slice(2);

const ledger = new MemoryLedger();
ledger.fund(AccountKey.random().defaultSubaddress, Array<bigint>(200).fill(1n));
const service = await startWalletService({
  ...{
    folder: directory,
    passphrase: "hostile",
    scryptCostLog2: 4,
    network: ledger,
    host,
    port: Number(port),
  },
  ...(apiKey === undefined ? { noApiKey: true } : { apiKey }),
  mobilecoind: { host, port: Number(grpcPort), kind: "mobilecoind" },
  mobilecoindJson: { host, port: Number(gatewayPort) },
  logger: createLogger({ name: "wallet-service" }),
});
for (const name of ["payer", "payee", "decoy"]) {
  const accountKey = AccountKey.random();
  ledger.fund(accountKey.defaultSubaddress, [100n * MOB, 100n * MOB]);
  await service.engine.importAccount({ accountKey }, { name });
}
serveParent(() => service.close());
