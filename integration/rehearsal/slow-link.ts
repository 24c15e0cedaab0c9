import { startRelay } from "../../testkit/network/relay.ts";

export const ROUND_TRIP_MS = 300;

/** A loopback port that relays to a Unix socket, and delays each direction by half a round trip. */
export interface SlowLink extends Disposable {
  /** The `host:port` that clients connect to. */
  readonly address: string;
  readonly socketPath: string;
}

export async function startSlowLink(socketPath: string): Promise<SlowLink> {
  const relay = await startRelay(socketPath, { roundTripMs: ROUND_TRIP_MS });
  return { address: `localhost:${relay.port}`, socketPath, [Symbol.dispose]: () => relay[Symbol.dispose]() };
}
