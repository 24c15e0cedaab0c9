/** The expo-secure-store module, or an adapter for another keychain library. */
export interface SecureStoreLibrary {
  /** The Keychain accessibility constant that keeps an entry from moving to other devices. */
  readonly WHEN_UNLOCKED_THIS_DEVICE_ONLY: number;
  getItemAsync(key: string, options: object): Promise<string | null>;
  setItemAsync(key: string, value: string, options: object): Promise<void>;
  deleteItemAsync(key: string, options: object): Promise<void>;
}

/** The methods of an expo-sqlite database that `sqliteStore` uses. */
export interface SqliteDatabase {
  execAsync(sql: string): Promise<void>;
  runAsync(
    sql: string,
    parameters: (string | Uint8Array)[],
  ): Promise<{
    /** The number of rows that the statement changed. */
    readonly changes: number;
  }>;
  getAllAsync(sql: string, parameters: (string | Uint8Array)[]): Promise<readonly unknown[]>;
  closeAsync(): Promise<void>;
}

/** The expo-sqlite module, or an adapter for another SQLite library. */
export interface SqliteLibrary {
  openDatabaseAsync(
    name: string,
    options: {
      /** Whether to open a connection that is not shared with other callers. */
      useNewConnection: boolean;
    },
  ): Promise<SqliteDatabase>;
}

/** The parts of the optional peer dependencies that the SDK uses. */
interface PeerModules {
  react: {
    createElement(type: unknown, props: object): unknown;
    useSyncExternalStore<T>(subscribe: (notify: () => void) => () => void, read: () => T): T;
  };
  "react-native": {
    AppState?: {
      readonly currentState: string | null;
      addEventListener(type: "change", listener: () => void): { remove(): void };
    };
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
