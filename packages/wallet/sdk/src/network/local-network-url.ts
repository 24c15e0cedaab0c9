/** The default URL of a devnet's network description. */
export const LOCAL_NETWORK = "http://127.0.0.1:3100/network.json";
