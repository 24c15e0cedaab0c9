export { watchArchives } from "./archive-watcher.ts";
export {
  archivesOf,
  type BlockSources,
  openBlockSources,
  peersOf,
  requireDistinctServers,
} from "./block-sources.ts";
export { readNetworkHeight } from "./network-height.ts";
export { type NodeConnection, type OpenNode, openNode, readNodeUri } from "./node-connection.ts";
export { replaceWildcard } from "./wildcard-host.ts";
