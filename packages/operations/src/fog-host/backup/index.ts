export { backUpHost } from "./backup-host.ts";
export { restoreHost } from "./restore-host.ts";
