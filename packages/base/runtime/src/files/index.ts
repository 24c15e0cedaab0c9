export { FileLock } from "./file-lock.ts";
export { writeFileAtomically } from "./write-file-atomically.ts";
