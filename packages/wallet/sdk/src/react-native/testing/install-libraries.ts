/** Importing this module gives the React Native entry point SQLite files in the working directory, and a keychain. */
import { peers } from "../peers.ts";
import { MemoryKeychain, nodeSqlite } from "./native-libraries.ts";

const keychain = new MemoryKeychain();
Object.assign(peers, { "expo-sqlite": () => nodeSqlite("."), "expo-secure-store": () => keychain });
