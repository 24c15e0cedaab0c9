// The module's exports. Each instance holds one map.

export { count, entryAddress, entryCount, makeMap, read, remove, stashedBlocks, treeAddress, write } from "./map";
export { randomPool, randomPoolFilled, randomWordsLeft } from "./memory";
