export { type MessageTarget, serveWallets } from "@mobilecoin-ts/sdk/worker/serve";
