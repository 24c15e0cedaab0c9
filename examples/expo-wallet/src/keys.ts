import { secureKeyStore } from "@mobilecoin-ts/client/react-native";

/** Stores the recovery phrase in the iOS Keychain, or encrypted with a key in the Android Keystore. */
export const keys = secureKeyStore();
