/**
 * Obtains a secret from a passkey with the WebAuthn PRF extension (WebAuthn Level 3, section 10.1.4). No server verifies
 * the signatures: the vault's security depends only on the secret.
 *
 * Password manager extensions replace the browser's implementation with lookalike objects, so results are checked by
 * their members and never by their class.
 */
import { VaultError } from "./error.ts";
import type { Passkey } from "./vault.ts";

/** Whether passkeys can be used. WebAuthn requires a domain name, so it rejects pages opened by IP address. */
export type PasskeySupport = "supported" | "needsDomain" | "unsupported";

const NAME = "MobileCoin wallet";
/** The COSE identifiers of Ed25519, ES256 and RS256. */
const ALGORITHMS = [-8, -7, -257];
/** The position of the flags in authenticator data, and the flag for user verification. */
const FLAGS_OFFSET = 32;
const USER_VERIFIED = 0x04;
const SECRET_LENGTH = 32;

export async function passkeySupport(): Promise<PasskeySupport> {
  if (globalThis.PublicKeyCredential === undefined) return "unsupported";
  if (/^(?:[\d.]+|\[.*\])$/.test(location.hostname)) return "needsDomain";
  // Older browsers do not report capabilities. In that case, only creating a passkey shows whether PRF works.
  const capabilities = await PublicKeyCredential.getClientCapabilities?.().catch(() => undefined);
  return capabilities?.["extension:prf"] === false ? "unsupported" : "supported";
}

/** Creates a passkey and returns it with its secret. Throws `PasskeyCanceled` or `PasskeyUnsupported`. */
export async function createPasskey(): Promise<{ readonly passkey: Passkey; readonly secret: Uint8Array }> {
  const salt = randomBytes();
  const credential = await ceremony(() =>
    navigator.credentials.create({
      publicKey: {
        rp: { name: NAME },
        // A fixed user id would overwrite the synced passkey of a wallet on another device.
        user: { id: randomBytes(), name: NAME, displayName: NAME },
        challenge: randomBytes(),
        pubKeyCredParams: ALGORITHMS.map((alg) => ({ type: "public-key", alg })),
        authenticatorSelection: { residentKey: "preferred", userVerification: "required" },
        extensions: { prf: { eval: { first: salt } } },
      },
    }),
  );
  const passkey = { credentialId: readBytes(credential.rawId), salt };
  const { prf } = credential.getClientExtensionResults();
  const hasSecret = Boolean(prf?.results?.first);
  if (hasSecret && readFlags(credential.response) !== undefined)
    return { passkey, secret: secretOf(credential) };
  if (!hasSecret && prf?.enabled !== true) throw unsupported();
  // Many authenticators evaluate the PRF or report user verification only during authentication.
  return { passkey, secret: await passkeySecret(passkey) };
}

/** Verifies the user and returns the passkey's secret. Throws `PasskeyCanceled` or `PasskeyUnsupported`. */
export async function passkeySecret({ credentialId, salt }: Passkey): Promise<Uint8Array> {
  const credential = await ceremony(() =>
    navigator.credentials.get({
      publicKey: {
        challenge: randomBytes(),
        allowCredentials: [{ type: "public-key", id: new Uint8Array(credentialId) }],
        userVerification: "required",
        extensions: { prf: { eval: { first: new Uint8Array(salt) } } },
      },
    }),
  );
  return secretOf(credential);
}

async function ceremony(request: () => Promise<Credential | null>): Promise<PublicKeyCredential> {
  let credential: Credential | null;
  try {
    credential = await request();
  } catch (cause) {
    // For privacy, browsers report cancellation, a timeout, failed verification and a missing passkey identically.
    const isCanceled =
      hasMember(cause, "name") && (cause.name === "NotAllowedError" || cause.name === "AbortError");
    throw isCanceled ? notVerified() : unsupported(cause);
  }
  if (credential === null) throw notVerified();
  if (!isPublicKeyCredential(credential)) throw unsupported();
  return credential;
}

function isPublicKeyCredential(credential: Credential): credential is PublicKeyCredential {
  return ["rawId", "response", "getClientExtensionResults"].every((name) => hasMember(credential, name));
}

function hasMember<Name extends string>(value: unknown, name: Name): value is Record<Name, unknown> {
  return typeof value === "object" && value !== null && name in value;
}

function secretOf(credential: PublicKeyCredential): Uint8Array {
  if (((readFlags(credential.response) ?? 0) & USER_VERIFIED) === 0) throw notVerified();
  const secret = readBytes(credential.getClientExtensionResults().prf?.results?.first);
  if (secret.length !== SECRET_LENGTH) throw unsupported();
  return secret;
}

function readFlags(response: unknown): number | undefined {
  try {
    if (hasMember(response, "authenticatorData")) return readBytes(response.authenticatorData)[FLAGS_OFFSET];
    if (hasMember(response, "getAuthenticatorData") && typeof response.getAuthenticatorData === "function")
      return readBytes(response.getAuthenticatorData())[FLAGS_OFFSET];
  } catch {
    // The browser's methods throw on a lookalike that inherits them. Unknown flags never count as verification.
  }
  return undefined;
}

/** Reads a buffer, or a form that extensions use instead: a view, an array or base64url. Throws `PasskeyUnsupported`. */
function readBytes(value: unknown): Uint8Array {
  if (ArrayBuffer.isView(value)) return new Uint8Array(value.buffer, value.byteOffset, value.byteLength);
  if (isArrayBuffer(value)) return new Uint8Array(value);
  if (Array.isArray(value) && value.every((byte) => byte === (byte & 0xff))) return Uint8Array.from(value);
  if (typeof value !== "string") throw unsupported();
  try {
    return Uint8Array.from(atob(value.replaceAll("-", "+").replaceAll("_", "/")), (char) =>
      char.charCodeAt(0),
    );
  } catch (cause) {
    throw unsupported(cause);
  }
}

/** Unlike `instanceof`, also recognizes a buffer from an extension's realm. */
function isArrayBuffer(value: unknown): value is ArrayBuffer {
  return Object.prototype.toString.call(value) === "[object ArrayBuffer]";
}

function randomBytes(): Uint8Array<ArrayBuffer> {
  return crypto.getRandomValues(new Uint8Array(32));
}

function notVerified(): VaultError {
  return new VaultError("PasskeyCanceled", "the passkey request was canceled or the user was not verified");
}

function unsupported(cause?: unknown): VaultError {
  return new VaultError(
    "PasskeyUnsupported",
    "this browser or authenticator does not support the PRF extension",
    {
      cause,
    },
  );
}
