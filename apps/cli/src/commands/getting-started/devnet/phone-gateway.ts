import { networkInterfaces } from "node:os";
import { DEFAULT_LIMITS } from "@mobilecoin-ts/operations/defaults";
import { startGateway } from "@mobilecoin-ts/operations/gateway";
import { defaultFetch } from "@mobilecoin-ts/runtime/internal";
import { localNetwork } from "@mobilecoin-ts/sdk";
import { createLogger, MetricsRegistry } from "@mobilecoin-ts/service";
import { readText, send } from "@mobilecoin-ts/service/http";

const MAX_FAUCET_REQUEST_BYTES = 16 * 1024;
const FAUCET_TIMEOUT_MS = 120_000;

interface PhoneGatewayOptions {
  /** The origin of the devnet's loopback gateway, which serves the network description and the faucet. */
  readonly devnetUrl: string;
  readonly host: string;
  readonly port: number;
}

/**
 * Serves a devnet's description, its faucet and the calls that wallets make on a single port. The description refers to
 * this server by a relative URL, so it works under whichever address a device uses for this computer. Wallet addresses
 * stay the same, so a phone can pay the devnet's other wallets. The description is read once, at startup. Admin ports,
 * the control server and the wallet service stay on loopback.
 *
 * @throws ServiceError `Listen`
 */
export async function startPhoneGateway({
  devnetUrl,
  host,
  port,
}: PhoneGatewayOptions): Promise<AsyncDisposable & { readonly url: string }> {
  const { url, close } = await startGateway({
    ...{ host, port, reportServers: [], trustedProxies: 0, allowedOrigins: ["*"] },
    network: await localNetwork({ url: `${devnetUrl}/network.json` }),
    forwardsCredentials: true,
    // Emulators share one address, and an app under development reconnects on every reload.
    limits: { ...DEFAULT_LIMITS, clientHandshakeLimit: DEFAULT_LIMITS.clientRateLimit },
    logger: createLogger({ name: "mc_gateway", level: process.env.MC_LOG ?? "error" }),
    metrics: new MetricsRegistry(),
    addRoutes: (app) =>
      app.post("/faucet", async (c) => {
        const response = await defaultFetch(`${devnetUrl}/faucet`, {
          method: "POST",
          body: await readText(c.env.incoming, MAX_FAUCET_REQUEST_BYTES),
          signal: AbortSignal.timeout(FAUCET_TIMEOUT_MS),
        });
        return send(c, response.status, "application/json", await response.text());
      }),
  });
  return { url, [Symbol.asyncDispose]: close };
}

/** Returns each kind of device that can reach a gateway listening at `url`, with the URL that it must use. */
export function phoneUrls(url: string, interfaces = networkInterfaces()): [device: string, url: string][] {
  const { hostname, port } = new URL(url);
  const at = (host: string) => `http://${host}:${port}`;
  const onThisComputer: [string, string][] = [
    ["iOS simulator", at("127.0.0.1")],
    ["Android emulator", at("10.0.2.2")],
    ["Android phone on USB", `${at("127.0.0.1")}, after: adb reverse tcp:${port} tcp:${port}`],
  ];
  if (hostname === "127.0.0.1" || hostname === "localhost") return onThisComputer;
  if (hostname !== "0.0.0.0" && hostname !== "[::]") return [["any device", url]];
  const onLocalNetwork = Object.entries(interfaces).flatMap(([name, addresses = []]) =>
    addresses
      .filter(({ family, internal }) => family === "IPv4" && !internal)
      .map(({ address }): [string, string] => [`phone on your network (${name})`, at(address)]),
  );
  return [...onThisComputer, ...onLocalNetwork];
}
