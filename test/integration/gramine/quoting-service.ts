import { createServer, type IncomingMessage, type RequestListener } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { AddressInfo } from "node:net";
import { type DevelopmentAuthority, SimulatedQuotingEnclave } from "@mobilecoin-ts/attestation";
import {
  type CollateralAnswer,
  collateralAnswers,
} from "../../../packages/node/enclave/src/testing/collateral-answers.ts";
import type { SelfSigned } from "../../../packages/node/service/src/testing/self-signed.ts";

const API = "/sgx/certification/v4/";

export interface QuotingService extends AsyncDisposable {
  /** The quoting enclave's URL. `POST /quote` takes a report body. */
  readonly url: string;
  /** The PCCS URL, in the form that users configure. */
  readonly pccsUrl: string;
}

/**
 * Serves a quoting enclave and a PCCS with its collateral, under a development root. The PCCS runs on `localhost` with
 * a self-signed certificate and responds to its first request with 503.
 */
export async function serveQuoting(
  authority: DevelopmentAuthority,
  tls: SelfSigned,
): Promise<QuotingService> {
  const quoting = new SimulatedQuotingEnclave({ authority, now: () => new Date() });
  let responses: Readonly<Record<string, CollateralAnswer>> = {};
  const quotes = createServer(async (request, response) => {
    const { quote, collateral } = await quoting.quote(await bodyOf(request));
    responses = collateralAnswers(collateral);
    response.end(quote);
  });
  let isBusy = true;
  const serveCollateral: RequestListener = (request, response) => {
    const path = (request.url ?? "").split("?")[0] ?? "";
    const reply = responses[path.replace(API, "")];
    if (isBusy) response.writeHead(503).end();
    else if (reply === undefined) response.writeHead(404).end();
    else response.writeHead(200, reply.headers).end(reply.body);
    isBusy = false;
  };
  const pccs = createSecureServer(tls, serveCollateral);
  const servers = [quotes, pccs];
  for (const server of servers) {
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  }
  const [quotesPort, pccsPort] = servers.map((server) => (server.address() as AddressInfo).port);
  return {
    url: `http://127.0.0.1:${quotesPort}`,
    pccsUrl: `https://localhost:${pccsPort}${API}`,
    async [Symbol.asyncDispose]() {
      for (const server of servers) {
        server.closeAllConnections();
        await new Promise((resolve) => server.close(resolve));
      }
    },
  };
}

async function bodyOf(request: IncomingMessage): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk);
  return new Uint8Array(Buffer.concat(chunks));
}
