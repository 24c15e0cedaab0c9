import { type CallOptions, createClient, type Transport } from "@connectrpc/connect";
import { AttestedApi } from "@mobilecoin-ts/wire/gen/attest_pb";
import type { peerSessionCalls } from "../calls/session-calls.ts";
import type { EnclaveCalls, EnclaveDeclaration } from "../declaration.ts";

type PeerCalls = EnclaveCalls<EnclaveDeclaration<typeof peerSessionCalls>>;

/**
 * Opens a mutually attested session between an enclave and a peer's enclave (05 section 2.7).
 *
 * @param responderId The responder id that is used to connect to the peer.
 * @returns The id of the session in the local enclave.
 */
export async function attestPeer(
  enclave: Pick<PeerCalls, "peerInit" | "peerConnect">,
  responderId: string,
  transport: Transport,
  options?: CallOptions,
): Promise<Uint8Array> {
  const data = await enclave.peerInit({ responderId });
  const { data: response } = await createClient(AttestedApi, transport).auth({ data }, options);
  const { channelId } = await enclave.peerConnect({ responderId, response });
  return channelId;
}
