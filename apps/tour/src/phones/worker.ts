/** A phone's worker. It runs an ordinary wallet, and reports that wallet's calls and attestations to the page. */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { reportListCodec, unverifiedIngressKey } from "@mobilecoin-ts/fog";
import { type EnclaveCheck, httpTransport } from "@mobilecoin-ts/sdk";
import { serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
import type { Observation } from "./observation.ts";

/** The latest `GetReports` response, until the wallet has verified it. */
let uncheckedReports: Uint8Array | undefined;

function observe(observation: Observation): void {
  postMessage(observation);
}

async function observedFetch(url: RequestInfo | URL, init?: RequestInit): Promise<Response> {
  const response = await fetch(url, init);
  if (!response.ok) return response;
  const body = new Uint8Array(await response.clone().arrayBuffer());
  const method = response.url.slice(response.url.lastIndexOf("/") + 1);
  if (method === "GetReports") uncheckedReports = body;
  const sent = init?.body instanceof Uint8Array ? init.body.length : 0;
  observe({ kind: "call", method, sent, received: body.length });
  return response;
}

function onEnclave({ enclave, outcome }: EnclaveCheck): void {
  if (!outcome.isProven) return;
  observe({ kind: "enclave", enclave, measurement: bytesToHex(outcome.proof.mrEnclave) });
  if (enclave !== "fogIngest" || uncheckedReports === undefined) return;

  // A devnet's report server publishes one report.
  const evidence = reportListCodec.decode(uncheckedReports).reports[0]?.evidence;
  if (evidence === undefined) return;
  const ingressKey = bytesToHex(unverifiedIngressKey(evidence));
  observe({ kind: "report", report: { bytes: uncheckedReports.length, ingressKey } });
  uncheckedReports = undefined;
}

serveWallets(async ({ connect }) => ({
  connect: { ...connect, transport: (uri) => httpTransport(uri, { fetch: observedFetch }), onEnclave },
}));
