export { createProxy, useProxy } from "@mobilecoin-ts/service/proxy";
