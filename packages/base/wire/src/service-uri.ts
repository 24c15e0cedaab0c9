import { checkEd25519PublicKey, decodeEd25519PublicDer, hexToBytes } from "@mobilecoin-ts/crypto";
import { base64url } from "@scure/base";
import { WireError } from "./error.ts";
import { readServiceUri } from "./read-service-uri.ts";
import { type NodeId, parseResponderId } from "./responder-id.ts";
import { SERVICES, type ServiceKind } from "./services.ts";

/**
 * The configured or published address of a service.
 *
 * @see 01 section 2.16
 */
export class ServiceUri {
  readonly kind: ServiceKind;
  /** Whether the scheme requires TLS. */
  readonly useTls: boolean;
  /** The host as written. Its case is preserved, because URL parsing does not lowercase hosts for custom schemes. */
  readonly host: string;
  /** The port in the URI, or the service's default port. */
  readonly port: number;
  readonly username: string;
  readonly password: string;
  /** The full normalized URI, including credentials. */
  readonly href: string;
  readonly #parameters: URLSearchParams;

  /** @throws WireError `UrlParse`, `MissingHost`, `UnknownScheme`, `PercentDecoding` */
  constructor(kind: ServiceKind, text: string) {
    const { url, useTls, port, username, password } = readServiceUri(kind, text);
    this.kind = kind;
    this.useTls = useTls;
    this.host = url.hostname;
    this.port = port;
    this.username = username;
    this.password = password;
    this.href = url.href;
    this.#parameters = url.searchParams;
  }

  /** Creates a service URI from a responder ID. @throws WireError with the same codes as the constructor. */
  static fromResponderId(kind: ServiceKind, responderId: string, useTls: boolean): ServiceUri {
    return new ServiceUri(kind, `${schemeOf(kind, useTls)}://${responderId}`);
  }

  /** The address, as `host:port`. */
  get address(): string {
    return `${this.host}:${this.port}`;
  }

  /** Returns the first non-empty value of a query parameter, form-decoded (`+` becomes a space). */
  parameter(name: string): string | undefined {
    return this.#parameters.getAll(name).find((value) => value !== "");
  }

  /** Returns whether a query parameter is `1` or `true`. */
  flag(name: string): boolean {
    const value = this.parameter(name);
    return value === "1" || value === "true";
  }

  get tlsHostnameOverride(): string | undefined {
    return this.parameter("tls-hostname");
  }

  /** For a peer URI, whether transactions received from this peer are relayed to other peers. */
  get relaysIncomingTxs(): boolean {
    return this.flag("consensus-relay-incoming-txs");
  }

  /**
   * For a peer URI, whether consensus messages are sent to this peer. Defaults to true. Any value other than `1`
   * disables it.
   */
  get broadcastsConsensusMessages(): boolean {
    return (this.parameter("broadcast-consensus-msgs") ?? "1") === "1";
  }

  /** The `responder-id` parameter, or `host:port` if it is not set. @throws WireError `ResponderId` */
  get responderId(): string {
    try {
      return parseResponderId(this.parameter("responder-id") ?? this.address);
    } catch (cause) {
      throw this.#error("ResponderId", "is not of the form host:port", "responder-id", cause);
    }
  }

  /**
   * The public key in the `consensus-msg-key` parameter, which is either 32 bytes in hex or a DER SubjectPublicKeyInfo
   * in padded URL-safe base64.
   * @throws WireError `NoPubkey`, `Base64Decode`, `KeyConversion`
   */
  get consensusMessageKey(): Uint8Array {
    const name = "consensus-msg-key";
    const text = this.parameter(name);
    if (text === undefined) throw this.#error("NoPubkey", "is missing", name);
    const isHex = /^(?:[0-9a-fA-F]{2})+$/.test(text);
    let bytes: Uint8Array;
    try {
      bytes = isHex ? hexToBytes(text) : base64url.decode(text);
    } catch (cause) {
      throw this.#error("Base64Decode", "is neither hex nor URL-safe base64", name, cause);
    }
    try {
      const key = isHex ? bytes : decodeEd25519PublicDer(bytes);
      checkEd25519PublicKey(key);
      return key;
    } catch (cause) {
      throw this.#error("KeyConversion", "is not a valid Ed25519 public key", name, cause);
    }
  }

  /** The node's ID. @throws WireError with the same codes as `responderId` and `consensusMessageKey`. */
  get nodeId(): NodeId {
    return { responderId: this.responderId, publicKey: this.consensusMessageKey };
  }

  /** Returns whether two URIs are identical, including the path, query, credentials and any explicit default port. */
  equals(other: ServiceUri): boolean {
    return this.kind === other.kind && this.href === other.href;
  }

  /** Returns `scheme://host:port/` without the credentials, path or query, so that it is safe to log. */
  toString(): string {
    return `${schemeOf(this.kind, this.useTls)}://${this.address}/`;
  }

  #error(
    code: "ResponderId" | "NoPubkey" | "Base64Decode" | "KeyConversion",
    reason: string,
    parameter: string,
    cause?: unknown,
  ): WireError {
    return new WireError(code, reason, `${SERVICES[this.kind].scheme} URI.${parameter}`, cause);
  }
}

function schemeOf(kind: ServiceKind, useTls: boolean): string {
  const { scheme } = SERVICES[kind];
  return useTls ? scheme : `insecure-${scheme}`;
}
