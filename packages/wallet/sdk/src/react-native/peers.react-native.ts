import type { Peers } from "./peer-types.ts";

declare const require: <Module>(name: string) => Module;

/**
 * The native libraries. Metro treats a dependency as optional only if its `require` call is directly inside a `try`
 * block, so the calls cannot share a helper.
 */
export const peers: Peers = {
  react: () => require("react"),
  "react-native": () => require("react-native"),
  "react-native-webview": () => {
    try {
      return require("react-native-webview");
    } catch {
      return undefined;
    }
  },
  "expo-crypto": () => {
    try {
      return require("expo-crypto");
    } catch {
      return undefined;
    }
  },
  "expo-secure-store": () => {
    try {
      return require("expo-secure-store");
    } catch {
      return undefined;
    }
  },
  "expo-sqlite": () => {
    try {
      return require("expo-sqlite");
    } catch {
      return undefined;
    }
  },
};
