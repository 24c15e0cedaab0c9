export { fileStore } from "@mobilecoin-ts/sdk/internal/file-store";
