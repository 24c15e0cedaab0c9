import { afterEach, expect, test, vi } from "vitest";
import {
  notificationState,
  setNotificationsEnabled,
  showSystemNotification,
} from "./system-notifications.ts";

afterEach(() => void vi.unstubAllGlobals());

/** Simulates Chrome on Android, where the constructor throws. Returns the service worker's `showNotification`. */
function android(permission: NotificationPermission) {
  const stored = new Map<string, string>();
  const showNotification = vi.fn();
  function Notification() {
    throw new TypeError("Illegal constructor");
  }
  vi.stubGlobal(
    "Notification",
    Object.assign(Notification, { permission, requestPermission: async () => permission }),
  );
  vi.stubGlobal("navigator", { serviceWorker: { getRegistration: async () => ({ showNotification }) } });
  vi.stubGlobal("localStorage", {
    getItem: (key: string) => stored.get(key),
    setItem: (key: string, value: string) => stored.set(key, value),
    removeItem: (key: string) => stored.delete(key),
  });
  return showNotification;
}

test("notifies through the service worker, and only after the user opts in", async () => {
  const showNotification = android("granted");
  await showSystemNotification("Before", () => {});
  await setNotificationsEnabled(true);
  await showSystemNotification("During", () => {});
  await setNotificationsEnabled(false);
  await showSystemNotification("After", () => {});
  expect(showNotification.mock.calls).toEqual([["During"]]);
});

test.each([
  ["denied", "blocked"],
  ["default", "off"],
] as const)("stays off if the permission is %s", async (permission, state) => {
  android(permission);
  await setNotificationsEnabled(true);
  expect(notificationState()).toBe(state);
});
