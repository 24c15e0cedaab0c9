import { AccountKey } from "@mobilecoin-ts/account";
import { memoryStore, openWallet } from "@mobilecoin-ts/sdk";
import type { ServiceKind, ServiceUri } from "@mobilecoin-ts/wire";
import type { Findings } from "./findings.ts";
import { type CheckedServer, type NetworkCheck, runStep, skipStep } from "./network-step.ts";
import { openTransport } from "./open-transport.ts";

const NAME = "syncing a throwaway account";

/** Syncs a new account through the Fog servers that responded. Its keys and its state exist only in memory. */
export async function checkAccount(
  findings: Findings,
  check: NetworkCheck,
  servers: readonly CheckedServer[],
): Promise<void> {
  const { fog } = check.network;
  if (fog === undefined)
    return findings.skip(`${NAME}, because the network has no Fog, so it would need the whole ledger`);
  const listWorking = (kind: ServiceKind) =>
    servers
      .filter(({ server, walletProtocol }) => server.kind === kind && walletProtocol !== undefined)
      .map(({ server }) => server.href);
  const network = { ...check.network, fogView: listWorking("fogView"), fogLedger: listWorking("fogLedger") };
  if (network.fogView.length === 0) return skipStep(findings, check, NAME, "no Fog view server is usable");
  if (network.fogLedger.length === 0)
    return skipStep(findings, check, NAME, "no Fog ledger server is usable");

  const blockCount = await runStep(
    findings,
    check,
    { about: "throwaway account", name: NAME },
    async (step) => {
      const transport = (uri: ServiceUri) => {
        const working = servers.find(({ about }) => about === `${uri}`)?.walletProtocol;
        return openTransport(step, uri, network.gateway === undefined ? (working ?? "HTTP") : "gateway");
      };
      const account = AccountKey.random().withFog(fog);
      await using wallet = await openWallet({
        network,
        account,
        connect: { transport, detectReverts: false },
        store: memoryStore(),
      });
      return (await wallet.sync({ signal: step.signal })).blockCount;
    },
  );
  if (blockCount === undefined) return;
  findings.checked(NAME);
  findings.observed.account = { blockCount };
}
