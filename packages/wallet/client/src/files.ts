export { fileStore } from "@mobilecoin-ts/sdk/files";
