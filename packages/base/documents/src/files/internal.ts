export { readFileBytes } from "./read-text-file.ts";
