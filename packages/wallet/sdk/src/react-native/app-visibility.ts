import { pageVisibility, type Visibility } from "../sync/schedule/app-activity.ts";
import { peers } from "./peers.ts";

/** The visibility of each running schedule's wallet, oldest first. */
const subscribed: Visibility[] = [];

/** Returns the app's visibility for one wallet. */
export function createAppVisibility(): Visibility {
  const appState = peers["react-native"]?.()?.AppState;
  if (appState === undefined) return pageVisibility;
  const visibility: Visibility = {
    isHidden: () => appState.currentState === "background",
    // All wallets share the app's HTTP client, which allows only a few concurrent requests to a host.
    mayHold: () => subscribed[0] === visibility,
    subscribe(listener) {
      const subscription = appState.addEventListener("change", listener);
      subscribed.push(visibility);
      return () => {
        subscription.remove();
        subscribed.splice(subscribed.lastIndexOf(visibility), 1);
      };
    },
  };
  return visibility;
}
