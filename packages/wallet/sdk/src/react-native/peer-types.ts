import type { SecureStoreLibrary } from "./key-store.ts";
import type { SqliteLibrary } from "./sqlite-store.ts";

/** The parts of the optional peer dependencies that the SDK uses. */
interface PeerModules {
  react: {
    createElement(type: unknown, props: object): unknown;
    useSyncExternalStore<T>(subscribe: (notify: () => void) => () => void, read: () => T): T;
  };
  "react-native": {
    TurboModuleRegistry: {
      get(name: "RNGetRandomValues"): { getRandomBase64(length: number): string } | null | undefined;
    };
  };
  "react-native-webview": { WebView: unknown };
  "expo-crypto": { getRandomValues(bytes: Uint8Array): unknown };
  "expo-secure-store": SecureStoreLibrary;
  "expo-sqlite": SqliteLibrary;
}

/** Functions that each load a peer dependency, or return undefined if it is not installed. */
export type Peers = { readonly [Name in keyof PeerModules]?: () => PeerModules[Name] | undefined };
