/** Everything that a Fog wallet can import. */
export * from "@mobilecoin-ts/fog/client";
export * as sdk from "@mobilecoin-ts/sdk";
export * from "@mobilecoin-ts/sdk/fog";
