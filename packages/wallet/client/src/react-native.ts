export * from "@mobilecoin-ts/sdk/react-native";
export * from "./shared.ts";
