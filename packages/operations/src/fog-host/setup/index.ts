export type { DirectoryOptions } from "../config/site-files.ts";
export { type InitOptions, initSite, type NetworkLookup } from "./init-site.ts";
export { type JoinOptions, joinSite } from "./join-site.ts";
export { describeSetup } from "./next-steps.ts";
export { type PrepareOptions, prepareUpgrade } from "./prepare-upgrade.ts";
export { removeHost } from "./remove-host.ts";
export { type RenewOptions, renewCertificate } from "./renew-certificate.ts";
