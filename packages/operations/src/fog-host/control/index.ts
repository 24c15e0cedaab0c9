export { SiteError } from "../error.ts";
export { type ControlCommand, sendControl } from "../keys/control.ts";
export { findControl } from "./find-control.ts";
