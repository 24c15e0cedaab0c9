export { useProxy } from "@mobilecoin-ts/service/proxy";
