import { type RelayOptions, startRelay } from "../../testkit/network/relay.ts";

export const ROUND_TRIP_MS = 300;

/** An archive that responds, but would take weeks to send the main network. */
export const TRICKLE: RelayOptions = { bytesPerSecond: 20_000 };
/** A slow Tor circuit. With the TLS handshake, the first byte from a new host takes 3.2 seconds. */
export const TOR: RelayOptions = { connectMs: 1_200, roundTripMs: 1_000, bytesPerSecond: 300_000 };

/** A loopback port that relays to a Unix socket, and delays each direction by half a round trip. */
export interface SlowLink extends Disposable {
  /** The `host:port` that clients connect to. */
  readonly address: string;
  readonly socketPath: string;
}

export async function startSlowLink(socketPath: string, options?: RelayOptions): Promise<SlowLink> {
  const relay = await startRelay(socketPath, { roundTripMs: ROUND_TRIP_MS, ...options });
  return { address: `localhost:${relay.port}`, socketPath, [Symbol.dispose]: () => relay[Symbol.dispose]() };
}
