/** The computer that runs the devnet and the backend. */
const HOST: string = process.env.EXPO_PUBLIC_HOST ?? "127.0.0.1";

export const DEVNET_URL = `http://${HOST}:3101`;
export const BACKEND_URL = `http://${HOST}:3102`;

/** The name of this messenger in every address message. It can never change. */
export const DOMAIN = "chat.example.org";

/** The built-in network description. A released app uses `mainnet`. */
export const NETWORK = DEVNET_URL;

/** The Ed25519 public key that verifies network updates. Its private key is in backend.mjs, so replace both. */
export const NETWORK_KEY = Uint8Array.from(atob("oJql9HpnWYAv+VX43C0qFKXJnSO+l/hkEn/5ODRVpPA="), (byte) =>
  byte.charCodeAt(0),
);
