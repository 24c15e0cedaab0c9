export { readSiteSettings } from "../config/read-settings.ts";
export { queryStatus } from "./query-status.ts";
export type { Answer, SiteStatus } from "./site-status.ts";
