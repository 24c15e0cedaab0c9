import { type EnclaveSite, quotingAt, ReportCache, startOptionsAt } from "@mobilecoin-ts/enclave";
import { attestPeer } from "@mobilecoin-ts/enclave/grpc";
import { grpcTransport } from "@mobilecoin-ts/service";
import type { ServiceUri } from "@mobilecoin-ts/wire";
import type { EnclaveInit } from "../enclave-api/init.ts";
import { startConsensusEnclave } from "../enclave-host/index.ts";
import { isRejectedHandshake } from "./peers/rejected-handshake.ts";

export interface ProbePeersOptions {
  readonly enclave: EnclaveSite;
  readonly init: EnclaveInit;
  readonly chainId: string;
  readonly peers: readonly ServiceUri[];
  /** The deadline for each handshake. */
  readonly timeoutMs: number;
}

/** A failed handshake with a peer. */
export interface HandshakeFailure {
  readonly peer: ServiceUri;
  /** Whether one side rejected the other, as opposed to a connection failure. */
  readonly isRejected: boolean;
  readonly error: unknown;
}

/**
 * Starts a temporary enclave, performs the attested handshake with each peer, and returns the failures. The handshake
 * covers the measurement and all settings that nodes must share. No consensus messages are sent.
 *
 * @throws EnclaveError if the enclave cannot start or obtain evidence.
 */
export async function probePeers(options: ProbePeersOptions): Promise<readonly HandshakeFailure[]> {
  const { enclave: site, init, chainId, peers, timeoutMs } = options;
  await using enclave = await startConsensusEnclave({ ...startOptionsAt(site), workers: 0 });
  await enclave.calls.init(init);
  await using _evidence = await ReportCache.start({
    enclave: enclave.calls,
    provider: quotingAt(site, enclave),
  });
  const failures = await Promise.all(
    peers.map(async (peer) => {
      using transport = grpcTransport(peer, { chainId, timeoutMs });
      try {
        await attestPeer(enclave.calls, peer.responderId, transport);
        return [];
      } catch (error) {
        return [{ peer, isRejected: isRejectedHandshake(error), error }];
      }
    }),
  );
  return failures.flat();
}
