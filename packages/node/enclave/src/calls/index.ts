export { bytesCodec, nothingCodec } from "./bytes-codec.ts";
export {
  CLIENT_MESSAGE,
  clientSessionCalls,
  evidenceCalls,
  peerSessionCalls,
  routerSessionCalls,
} from "./session-calls.ts";
export { type Channel, channelCodec, peerAddressCodec } from "./session-messages.ts";
