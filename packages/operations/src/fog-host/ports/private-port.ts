/** The port through which the other hosts reach this host's ingest servers. A call's username selects the server. */
import { hash, timingSafeEqual } from "node:crypto";
import { Code, ConnectError, type HandlerContext } from "@connectrpc/connect";
import { type Logger, startServer } from "@mobilecoin-ts/service";
import { parseBasicAuthorization } from "@mobilecoin-ts/service/internal";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { AdminAPI } from "@mobilecoin-ts/wire/gen/admin_pb";
import { AttestedApi } from "@mobilecoin-ts/wire/gen/attest_pb";
import { AccountIngestAPI } from "@mobilecoin-ts/wire/gen/ingest_pb";
import { AccountIngestPeerAPI } from "@mobilecoin-ts/wire/gen/ingest_peer_pb";
import { fetchMetrics } from "../parts/fetch-metrics.ts";
import { Relay } from "./relay.ts";

const { getStatus, getIngressKeyRecords, activate } = AccountIngestAPI.method;
/** No relayed method can replace, retire or lose a key. */
const OPERATOR_METHODS = [getStatus, getIngressKeyRecords, activate];
const PEER_METHODS = [AttestedApi.method.auth, AccountIngestPeerAPI.method.getIngressPrivateKey];
const HOST_TIMEOUT_MS = 3_000;

interface PrivatePortOptions {
  /** The address to listen on, as `host:port`. */
  readonly address: string;
  readonly password: string;
  readonly findOperatorPort: (slot: number) => number | undefined;
  readonly findPeerPort: (slot: number) => number | undefined;
  readonly readMetrics: () => Promise<string>;
  readonly logger: Logger;
}

/** @throws ServiceError `Listen` */
export async function startPrivatePort(options: PrivatePortOptions): Promise<AsyncDisposable> {
  const { address, password, findOperatorPort, findPeerPort, readMetrics, logger } = options;
  const digest = (text: string) => hash("sha256", text, "buffer");
  const authenticate = (header: string | null | undefined): number => {
    const credentials = parseBasicAuthorization(header ?? "");
    if (typeof credentials !== "string" && timingSafeEqual(digest(credentials.password), digest(password))) {
      return Number(credentials.username);
    }
    throw new ConnectError("this port is only for the other hosts of this Fog", Code.Unauthenticated);
  };
  const readSlot = ({ requestHeader }: HandlerContext) => authenticate(requestHeader.get("authorization"));

  await using parts = new AsyncDisposableStack();
  const relay = parts.use(new Relay());
  const listener = await startServer({
    listen: ServiceUri.fromResponderId("ingestPeer", address, false),
    logger,
    admit: ({ headers }) => void authenticate(headers.authorization),
    routes(router) {
      relay.add(router, OPERATOR_METHODS, (context) => findOperatorPort(readSlot(context)));
      relay.add(router, PEER_METHODS, (context) => findPeerPort(readSlot(context)));
      router.rpc(AdminAPI.method.getPrometheusMetrics, async () => ({ metrics: await readMetrics() }));
    },
  });
  parts.defer(() => listener.close({ graceMs: 0 }));
  return parts.move();
}

/** Returns the metrics from another host's private port, or undefined if it does not respond in time. */
export function fetchHostMetrics(address: string, password: string): Promise<string | undefined> {
  return fetchMetrics(createPrivateUri("fogIngest", address, 0, password), HOST_TIMEOUT_MS);
}

/** Returns the responder id of a host's ingest server, which also names it in leases and metrics. */
export function nameIngestServer(address: string, slot: number): string {
  const { host, port } = ServiceUri.fromResponderId("ingestPeer", address, false);
  return `server-${slot}.${host.replace(/[^\w.-]/g, "-")}:${port}`;
}

/** Returns the URI of an ingest server behind another host's private port. */
export function createPrivateUri(
  kind: "fogIngest" | "ingestPeer",
  address: string,
  slot: number,
  password: string,
): ServiceUri {
  const query = `responder-id=${nameIngestServer(address, slot)}`;
  return ServiceUri.fromResponderId(kind, `${slot}:${password}@${address}/?${query}`, false);
}
