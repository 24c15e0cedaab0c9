import { Nav } from "@mobilecoin-ts/ui";
import { words } from "./words.ts";
import "./places.css";

/** Renders the explorer's main navigation. */
export function Places() {
  return (
    <Nav
      places={[
        { path: "/blocks", name: words.blocks, icon: "block" },
        { path: "/tokens", name: words.tokens, icon: "token" },
        { path: "/network", name: words.network, icon: "network" },
        { path: "/verify", name: words.verify, icon: "seal" },
        { path: "/about", name: words.about, icon: "info" },
      ]}
      head={<span class="places-name">MobileCoin</span>}
    />
  );
}
