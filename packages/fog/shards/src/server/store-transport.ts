import { type ClientCredentials, type GrpcTransport, grpcTransport } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";

/** The timeout for store requests in milliseconds. It allows for a store that is busy with other queries. */
const ANSWER_WITHIN_MS = 30_000;

/**
 * There is no delay between connection attempts, because a replica may restart just before its peer stops. The router
 * limits the attempts itself: it only probes a store that is down, unless a query has no other replica.
 */
const RECONNECT_DELAY = { firstMs: 0, mostMs: 0 };

/** The settings that a router uses to call remote stores. */
export interface StoreAccess {
  readonly chainId?: string;
  /** The credentials for stores whose URI has no username or password. */
  readonly storeCredentials?: ClientCredentials;
}

/** Returns a transport to a store that connects on first use. @throws ServiceError `CaBundle` */
export function storeTransport(uri: ServiceUri, { chainId, storeCredentials }: StoreAccess): GrpcTransport {
  const isAnonymous = uri.username === "" && uri.password === "";
  return grpcTransport(uri, {
    timeoutMs: ANSWER_WITHIN_MS,
    reconnectDelay: RECONNECT_DELAY,
    ...(chainId === undefined ? {} : { chainId }),
    ...(isAnonymous && storeCredentials !== undefined ? { credentials: storeCredentials } : {}),
  });
}
