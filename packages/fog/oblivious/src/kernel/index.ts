// The module's exports. A map consists of one instance that holds the key index and one or more that hold the values.

export {
  accessKeys,
  codesAddress,
  createIndex,
  entryCount,
  finishIndex,
  indexTree,
  keysAddress,
  stageKeys,
} from "./key-index";
export {
  createRouter,
  routedCodesAddress,
  routedKeysAddress,
  routedValuesAddress,
  routeKeys,
  routeResults,
} from "./routing";
export { ticketsAddress } from "./tickets";
export { leafCountOf, nodeSizeOf, pathAddress, rootOf, stashSize } from "./tree";
export { accessValues, createValues, finishValues, stageValues, valuesAddress, valueTree } from "./values";
