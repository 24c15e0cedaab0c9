export { createProxy } from "./tunnel-proxy.ts";
export { useProxy } from "./use-proxy.ts";
