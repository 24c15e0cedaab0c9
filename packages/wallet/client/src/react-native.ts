export * from "@mobilecoin-ts/sdk/react-native";
