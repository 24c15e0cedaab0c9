export { FileLock } from "./file-lock.ts";
export { pathExists } from "./path-exists.ts";
export {
  syncDirectory,
  writeFileAtomically,
  writeFileAtomicallySync,
  writeFilesAtomically,
} from "./write-file-atomically.ts";
