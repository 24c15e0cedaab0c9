import type { Transport } from "@connectrpc/connect";
import { NO_EVENTS } from "@mobilecoin-ts/fog";
import { connectFog, type FogEndpoint, queryView, viewQuery } from "@mobilecoin-ts/fog/client";
import type { NetworkEnclave } from "@mobilecoin-ts/sdk";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { Advice } from "../health/advice.ts";
import { verifierFor } from "./enclave-trust.ts";
import type { ServerCheck, ServerState } from "./server-check.ts";

const SEARCH_KEY_LENGTH = 16;
export const CHECK_BLOCK_SOURCE =
  "check that its block source (--ledger-db or --mobilecoind-uri) is up to date";
export const CHECK_DATABASE: Advice = {
  code: "checkDatabase",
  text: "check the database from the server's machine: mobilecoin doctor $DATABASE_URL",
};

/** Opens an attested session with Fog view and looks up a random search key. */
export async function queryFogView(
  check: ServerCheck,
  transport: Transport,
  uri: ServiceUri,
): Promise<ServerState> {
  const call = viewQuery(endpointOf(check, transport, uri, "fogView"));
  const searchKeys = [crypto.getRandomValues(new Uint8Array(SEARCH_KEY_LENGTH))];
  const reply = await queryView(call, { searchKeys, lastEventId: NO_EVENTS, startBlock: 0n });
  const { blockCount, knownBlockCount } = reply;
  const advice: Advice =
    knownBlockCount > blockCount
      ? "the database has later blocks, so view is still loading or is waiting for blocks that were not scanned with every published ingress key; its log names the key, or else view reads another database"
      : {
          code: "checkIngest",
          text: "check that an ingest server is active and up to date, and that ingest and view can reach the recovery database",
        };
  return { height: { subject: "Fog view", blockCount, knownBlockCount, advice } };
}

/** Calls each of the four Fog ledger services that a payment needs, because a proxy may route them separately. */
export async function queryFogLedger(
  check: ServerCheck,
  transport: Transport,
  uri: ServiceUri,
): Promise<ServerState> {
  const endpoint = endpointOf(check, transport, uri, "fogLedger");
  const { fogLedger } = connectFog(endpoint, endpoint);
  const { blockCount } = await fogLedger.checkKeyImages([]);
  const outputs = await fogLedger.provenTxOuts([0n]);
  await fogLedger.findTxOuts(outputs.map(({ txOut }) => txOut.publicKey));
  // The origin block can be very large, so request the next one. The server omits it if it does not exist yet.
  await fogLedger.blocks([{ startBlock: 1n, endBlock: 2n }]);
  const advice: Advice = {
    code: "checkBlockSource",
    text: `if the server has just started, wait for it to load; otherwise ${CHECK_BLOCK_SOURCE}`,
  };
  return { height: { subject: "Fog ledger", blockCount, advice } };
}

function endpointOf(
  check: ServerCheck,
  transport: Transport,
  uri: ServiceUri,
  enclave: NetworkEnclave,
): FogEndpoint {
  return {
    transport,
    responderId: uri.responderId,
    verify: verifierFor(check, enclave),
    timeoutMs: check.timeoutMs,
  };
}
