import { type ReadonlySignal, signal } from "@preact/signals";

const ready = signal(false);

/** Whether an update has been downloaded. It is applied the next time the app opens. */
export const isNewerReady: ReadonlySignal<boolean> = ready;

/** The delay before registering the service worker, so that it does not compete with the page load. */
const REGISTER_DELAY_MS = 2_000;

/**
 * How long to wait for a new version to activate. After that, the update is postponed so that startup is not blocked.
 */
const ACTIVATION_TIMEOUT_MS = 3_000;

/** The interval between update checks while the app is open. */
const UPDATE_INTERVAL_MS = 6 * 60 * 60 * 1000;

/**
 * Switches to the latest downloaded version, and registers the service worker so that the app works offline. Await this
 * before rendering, because it may reload the page.
 */
export async function beginWithNewest(): Promise<void> {
  let registered: ServiceWorkerRegistration | undefined;
  try {
    registered = await navigator.serviceWorker.getRegistration();
  } catch {
    // Service workers are unavailable on insecure pages, in some private windows, and if site data is blocked.
    return;
  }
  const { serviceWorker } = navigator;
  const next = registered?.waiting;
  if (next && serviceWorker.controller !== null && (await requestActivation(next))) {
    location.reload();
    await new Promise(() => {});
  }
  setTimeout(() => void register(serviceWorker), REGISTER_DELAY_MS);
}

function requestActivation(next: ServiceWorker): Promise<boolean> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    next.addEventListener("statechange", () => resolve(true), { once: true });
    port1.onmessage = ({ data }) => {
      if (data !== true) resolve(false);
    };
    setTimeout(() => resolve(false), ACTIVATION_TIMEOUT_MS);
    next.postMessage(undefined, [port2]);
  });
}

async function register(container: ServiceWorkerContainer): Promise<void> {
  const url = new URL("service-worker.js", document.baseURI);
  let registration: ServiceWorkerRegistration;
  try {
    registration = await container.register(url, { updateViaCache: "none" });
  } catch {
    // Registration fails when offline or if storage is disabled. The app works without it.
    return;
  }
  const checkForUpdate = () => {
    ready.value = registration.waiting !== null && container.controller !== null;
  };
  registration.addEventListener("updatefound", () => {
    registration.installing?.addEventListener("statechange", checkForUpdate);
  });
  checkForUpdate();
  // A check fails while offline. The installed version keeps working until a later check succeeds.
  setInterval(() => void registration.update().catch(() => undefined), UPDATE_INTERVAL_MS);
}
