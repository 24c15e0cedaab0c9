import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { App } from "./app";

// Without the service worker, the page still works, but needs a connection to load.
if (import.meta.env.PROD) navigator.serviceWorker?.register("./service-worker.js").catch(console.warn);

createRoot(document.getElementById("root")!).render(
  <StrictMode>
    <App />
  </StrictMode>,
);
