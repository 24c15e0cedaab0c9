import type { FogResolver } from "@mobilecoin-ts/transaction";
import { INGRESS_PUBLIC_KEY } from "./fog-hints.ts";

export const FOG_RESOLVER: FogResolver = {
  resolve: () => ({ ingressPublicKey: INGRESS_PUBLIC_KEY, expiry: 1n << 40n }),
};
