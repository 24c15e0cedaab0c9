export { authorityFolder } from "./data-directory.ts";
export { describeNodes } from "./gateway/served-network.ts";
export { nodeArchiveFolder } from "./plan/network-plan.ts";
