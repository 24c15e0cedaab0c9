export * from "@mobilecoin-ts/sdk/worker";
