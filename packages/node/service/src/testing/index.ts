export { selfSigned } from "./self-signed.ts";
export { startTestProxy } from "./test-proxy.ts";
