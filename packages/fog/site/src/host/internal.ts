export { growMaps } from "../growth/grow-maps.ts";
export { DRAIN_SECONDS, Handover, type HandoverEvent } from "../growth/handover.ts";
export { HostMaps } from "../growth/host-maps.ts";
export { HostHealth } from "../health/host-health.ts";
export { HostParts, type PartName } from "../parts/host-parts.ts";
export { superviseHost } from "./supervise-host.ts";
