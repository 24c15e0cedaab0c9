import { STORAGE_KEYS } from "../browser/local-storage.ts";

export type NotificationState = "on" | "off" | "blocked" | "unsupported";

/** Returns whether system notifications are on, which requires both the user's opt-in and the browser's permission. */
export function notificationState(): NotificationState {
  if (!("Notification" in globalThis)) return "unsupported";
  if (Notification.permission === "denied") return "blocked";
  const isEnabled = localStorage.getItem(STORAGE_KEYS.notifications) === "on";
  return isEnabled && Notification.permission === "granted" ? "on" : "off";
}

/** Saves the preference for this browser. Call it from a click, because enabling requests the browser's permission. */
export async function setNotificationsEnabled(isEnabled: boolean): Promise<void> {
  if (isEnabled && (await Notification.requestPermission()) === "granted") {
    localStorage.setItem(STORAGE_KEYS.notifications, "on");
  } else {
    localStorage.removeItem(STORAGE_KEYS.notifications);
  }
}

/** Shows a system notification if they are on. Rejects if the browser cannot show it. */
export async function showSystemNotification(title: string, onClick: () => void): Promise<void> {
  if (notificationState() !== "on") return;
  // The notification has no icon, because the browser's request for it would show that a payment arrived.
  try {
    const notification = new Notification(title);
    notification.onclick = () => {
      notification.close();
      onClick();
    };
  } catch {
    // Mobile browsers throw a TypeError and show notifications only through a service worker, which handles the click.
    const registration = await navigator.serviceWorker.getRegistration();
    await registration?.showNotification(title);
  }
}
