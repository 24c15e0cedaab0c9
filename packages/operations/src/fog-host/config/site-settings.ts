import type { CorsPolicy, TlsFiles } from "@mobilecoin-ts/service";
import type { EnclaveOptions } from "../../enclaves/enclave-site.ts";
import type { FogProgram } from "../planning/map-costs.ts";
import type { ClientSecrets } from "../ports/client-tokens.ts";
import type { SiteFiles } from "./site-files.ts";

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** A host's validated configuration, with absolute paths. It is plain JSON, because `run` passes it to its parts. */
export interface SiteSettings {
  readonly files: SiteFiles;
  /** `mainnet`, `testnet` or the path of a description, for `loadNetwork`. */
  readonly network: string;
  /** The public URL, exactly as it appears in users' addresses. */
  readonly url: string;
  /** The public URL's `host:port`. */
  readonly responderId: string;
  readonly listen: Address & { readonly tls?: TlsFiles };
  readonly admin: Address;
  /** The private address, as `host:port`. It also identifies this host. */
  readonly peerAddress: string;
  readonly cors: CorsPolicy;
  /** It is present if wallets must authenticate. */
  readonly clientSecrets?: ClientSecrets;
  /** The PostgreSQL URL and the site's token. A trial has neither. */
  readonly database?: { readonly url: string; readonly token: string };
  readonly chain: {
    readonly id: string;
    readonly peers: readonly string[];
    readonly threshold?: number | undefined;
    readonly archives: readonly string[];
  };
  readonly enclaves: Readonly<Record<FogProgram, EnclaveOptions>>;
}
