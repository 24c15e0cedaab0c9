export { bytesCodec, nothingCodec } from "./bytes-codec.ts";
export {
  CLIENT_MESSAGE,
  clientSessionCalls,
  evidenceCalls,
  peerSessionCalls,
  routerSessionCalls,
} from "./session-calls.ts";
export {
  type Channel,
  channelCodec,
  type NewReport,
  type PeerAddress,
  type PeerResponse,
  peerAddressCodec,
} from "./session-messages.ts";
