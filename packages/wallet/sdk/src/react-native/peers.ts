import type { Peers } from "./peer-types.ts";

/**
 * The native libraries, of which there are none on the web. For iOS and Android, Metro substitutes
 * peers.react-native.ts through the `react-native` field in package.json.
 */
export const peers: Peers = {};
