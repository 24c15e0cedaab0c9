export { createProxy, useProxy } from "@mobilecoin-ts/sdk/proxy";
