import { createClient } from "@connectrpc/connect";
import { AttestedConnection, type AttestedConnectionOptions } from "@mobilecoin-ts/connection";
import { FogKeyImageAPI, FogMerkleProofAPI } from "@mobilecoin-ts/wire/gen/fog_ledger_pb";
import { FogViewAPI } from "@mobilecoin-ts/wire/gen/fog_view_pb";
import {
  KEY_IMAGE_LIMIT_HEADER,
  type LimitHeader,
  readRequestLimit,
  SEARCH_KEY_LIMIT_HEADER,
} from "@mobilecoin-ts/wire/internal";
import type { CallOptions, EnclaveCall } from "./enclave-call.ts";
import { LedgerClient } from "./ledger-client.ts";

/** A Fog service and the information needed to verify its enclave. The caller owns the transport. */
export type FogEndpoint = Omit<AttestedConnectionOptions, "auth">;

/** The Fog clients that a wallet uses. */
export interface FogServices {
  /** The `Query` method of Fog view. */
  readonly queryView: EnclaveCall;
  readonly fogLedger: LedgerClient;
  /** Opens the session for key image queries. If it is set, the first sync attests both Fog services concurrently. */
  readonly attestLedger?: (options: CallOptions) => Promise<unknown>;
}

/** Returns clients for Fog view and Fog ledger. Attested sessions open on first use and are reestablished if lost. */
export function connectFog(view: FogEndpoint, ledger: FogEndpoint): FogServices {
  const checkKeyImages = keyImageCheck(ledger);
  return {
    attestLedger: checkKeyImages.attest,
    queryView: viewQuery(view),
    // Use separate sessions, because servers may track sessions per service.
    fogLedger: new LedgerClient({
      ...ledger,
      checkKeyImages,
      getOutputs: outputQuery(ledger),
    }),
  };
}

/** Returns a caller for Fog view's `Query` method, with a dedicated session. */
export function viewQuery(endpoint: FogEndpoint): EnclaveCall {
  const { auth, query } = createClient(FogViewAPI, endpoint.transport);
  return openLimitedSession({ ...endpoint, auth }, query, SEARCH_KEY_LIMIT_HEADER).call;
}

/**
 * Returns a caller for Fog ledger's `CheckKeyImages` method, with a dedicated session. Its `attest` method opens the
 * session ahead of the first call.
 */
export function keyImageCheck(
  endpoint: FogEndpoint,
): EnclaveCall & { readonly attest: (options: CallOptions) => Promise<unknown> } {
  const { auth, checkKeyImages } = createClient(FogKeyImageAPI, endpoint.transport);
  const { session, call } = openLimitedSession({ ...endpoint, auth }, checkKeyImages, KEY_IMAGE_LIMIT_HEADER);
  return Object.assign(call, {
    attest: ({ signal }: CallOptions) => session.attest(signal),
  });
}

/** Returns a caller for Fog ledger's `GetOutputs` method, with a dedicated session. */
export function outputQuery(endpoint: FogEndpoint): EnclaveCall {
  const { auth, getOutputs } = createClient(FogMerkleProofAPI, endpoint.transport);
  const session = new AttestedConnection({ ...endpoint, auth });
  return (request, options) => session.ask(request, getOutputs, options);
}

/** Returns a session, and a caller for `method` that fits each request to the limit that the server states in `header`. */
function openLimitedSession(
  { auth, ...endpoint }: FogEndpoint & Required<Pick<AttestedConnectionOptions, "auth">>,
  method: Parameters<AttestedConnection["ask"]>[1],
  header: LimitHeader,
): { readonly session: AttestedConnection; readonly call: EnclaveCall } {
  // A session exists in only one server process, so its handshake has the right limit even behind a load balancer.
  let limit: number | undefined;
  const onHeader = (headers: Headers) => {
    limit = readRequestLimit(headers, header);
  };
  const session = new AttestedConnection({
    ...endpoint,
    auth: (request, options) => auth(request, { ...options, onHeader }),
  });
  const call: EnclaveCall = (request, options) =>
    session.ask(
      () => options?.fitRequest?.(limit) ?? request,
      (message, callOptions) => method(message, { ...callOptions, onHeader }),
      options,
    );
  return { session, call };
}
