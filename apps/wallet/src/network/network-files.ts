// A separate module, so that a page loads it only to read or write a network file, and without the rest of the SDK.
export { formatNetwork, parseNetwork } from "@mobilecoin-ts/sdk";
