export { FileLock } from "./file-lock.ts";
export { syncDirectory, writeFileAtomically } from "./write-file-atomically.ts";
