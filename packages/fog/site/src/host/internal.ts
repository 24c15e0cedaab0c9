export { growMaps } from "../growth/grow-maps.ts";
export { HostMaps } from "../growth/host-maps.ts";
export { HostHealth } from "../health/host-health.ts";
export { HostParts, type PartName } from "../parts/host-parts.ts";
