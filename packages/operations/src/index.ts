/** Every command and `--help` load this entry point, so it must import only Node.js built-ins. */
export { UserError } from "./user-error.ts";
export { archiveUrl, resolveUserPath, userPath } from "./user-path.ts";
