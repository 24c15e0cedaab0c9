export { type ChannelEnd, Link, type LinkOptions } from "@mobilecoin-ts/sdk/worker/link";
