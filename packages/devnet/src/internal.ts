export { stopDevnet } from "./control/command-devnet.ts";
export { authorityFolder } from "./data-directory.ts";
export { describeNodes } from "./gateway/served-network.ts";
export { findBasePort, listPorts, PHONE_PORT_OFFSET } from "./plan/base-port.ts";
export { nodeArchiveFolder } from "./plan/network-plan.ts";
export { findNode } from "./state/node-file.ts";
