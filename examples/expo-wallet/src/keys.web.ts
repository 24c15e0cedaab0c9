import type { KeyStore } from "@mobilecoin-ts/client/react-native";

/** Browsers have no keychain. The web preview stores the phrase unencrypted until the tab closes: use test funds only. */
export const keys: KeyStore = {
  load: async () => sessionStorage.getItem("phrase") ?? undefined,
  save: async (phrase) => sessionStorage.setItem("phrase", phrase),
  delete: async () => sessionStorage.removeItem("phrase"),
};
