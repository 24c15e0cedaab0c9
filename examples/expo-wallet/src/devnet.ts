import { Platform } from "react-native";

/** The URL that `mobilecoin devnet --phone` prints. The Android emulator reaches your computer at 10.0.2.2. */
export const DEVNET_URL: string =
  process.env.EXPO_PUBLIC_DEVNET_URL ?? `http://${Platform.OS === "android" ? "10.0.2.2" : "127.0.0.1"}:3101`;

/** Requests test MOB from the devnet's faucet. */
export async function getTestFunds(address: string): Promise<void> {
  const response = await fetch(`${DEVNET_URL}/faucet`, { method: "POST", body: JSON.stringify({ address }) });
  if (!response.ok) throw new Error(`The faucet failed: ${await response.text()}`);
}
