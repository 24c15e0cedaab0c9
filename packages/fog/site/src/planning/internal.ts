export { type Capacities, CapacityPlanner, GROWING_PARTS, type GrowingPart } from "./capacities.ts";
export { countRecentOutputs, countRecords } from "./count-contents.ts";
export { formatBytes, formatCount } from "./format-size.ts";
export { type HostMemory, measureHostMemory } from "./host-memory.ts";
export { calculateMapCosts, type FogProgram, type ManifestFile, type MapCosts } from "./map-costs.ts";
