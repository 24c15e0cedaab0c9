import { browserKeyStore } from "@mobilecoin-ts/client/worker";

export const keys = browserKeyStore({ name: "devnet-wallet" });
