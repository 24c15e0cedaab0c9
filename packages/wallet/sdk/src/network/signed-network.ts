import { ed25519PublicKey, ed25519Sign, ed25519VerifyStrict, equalBytes, utf8 } from "@mobilecoin-ts/crypto";
import {
  formatJson,
  hexBytes,
  list,
  type ParseOptions,
  refuseValue,
  struct,
  text,
} from "@mobilecoin-ts/documents";
import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import { readField, rejectExtraArguments } from "../known-fields.ts";
import type { Network } from "./network.ts";
import { checked, day, networkShape, readNetworkFile } from "./network-file.ts";

/**
 * The domain separator that precedes the signed text, so that signatures made for other purposes are not valid here.
 */
const CONTEXT = "mobilecoin network file 1\n";

/**
 * A network update: the new description and its expiry date. The date is the last day (UTC) on which apps accept the
 * update.
 */
interface Replacement {
  readonly network: Network;
  readonly expires: string;
}

const replacementShape = struct<Replacement>({
  expires: ["expires", day],
  network: ["network", networkShape],
});

interface NetworkSignature {
  /** The Ed25519 public key, 32 bytes. */
  readonly key: Uint8Array;
  /** The 64-byte signature over `CONTEXT` and the signed text. */
  readonly signature: Uint8Array;
}

/** The maximum number of signatures in a file. */
const MAX_SIGNATURES = 16;

const signatures = checked(
  list(struct<NetworkSignature>({ key: ["key", hexBytes(32)], signature: ["signature", hexBytes(64)] })),
  ({ length }) => {
    if (length > MAX_SIGNATURES)
      throw refuseValue(`has ${length} entries, but the limit is ${MAX_SIGNATURES}`);
  },
);

interface SignedFile {
  /** The signed text, verbatim. The signatures cover its exact bytes. */
  readonly signed: string;
  readonly signatures: readonly NetworkSignature[];
}

const signedFileShape = struct<SignedFile>({
  signed: ["signed", text],
  signatures: ["signatures", signatures],
});

export interface SignNetworkOptions {
  /**
   * The Ed25519 private keys to sign with, 32 bytes each. An app accepts the file if it has pinned the public key of at
   * least one of them.
   */
  readonly privateKeys: readonly Uint8Array[];
  /** The last day (UTC) on which apps accept the file, such as `2027-12-31`. */
  readonly expires: string;
}

/**
 * Signs a network description and returns the signed file. Installed apps pass this file to `updatedNetwork` to replace
 * their network description. To test an update on a devnet, sign the result of `localNetwork`.
 *
 * @throws SdkError `InvalidNetwork` if apps would not be able to parse the file.
 */
export function signNetwork(network: Network, options: SignNetworkOptions): string {
  const { privateKeys, expires } = checkOptions("signNetwork", options, {
    privateKeys: "list",
    expires: "string",
  });
  const signed = formatJson(replacementShape.write({ network, expires }));
  readNetworkFile(signed, replacementShape, { strict: true });
  const message = messageOf(signed);
  const signatures = privateKeys.map((privateKey) => ({
    key: ed25519PublicKey(privateKey),
    signature: ed25519Sign(privateKey, message),
  }));
  return formatJson(signedFileShape.write({ signed, signatures }));
}

/** The contents of a signed network file. Its signers have not been checked against any trusted keys. */
export interface SignedNetwork extends Replacement {
  /** The public keys (32 bytes each) whose signatures are valid. The caller must decide whether to trust them. */
  readonly signers: readonly Uint8Array[];
}

/**
 * Parses a file from `signNetwork` without checking whether its signers are trusted.
 *
 * @throws SdkError `InvalidNetwork`.
 */
export function readSignedNetwork(
  signedFile: string,
  options: Pick<ParseOptions, "name"> = {},
): SignedNetwork {
  const { name = "signed network" } = checkOptions("readSignedNetwork", options, { name: "string" });
  const { signed, signatures } = readNetworkFile(signedFile, signedFileShape, { name });
  const message = messageOf(signed);
  const signers = signatures
    .filter(({ key, signature }) => ed25519VerifyStrict(key, message, signature))
    .map(({ key }) => key);
  return { ...readNetworkFile(signed, replacementShape, { name: `${name}, signed text` }), signers };
}

export interface UpdatedNetworkOptions {
  /** The time against which the expiry date is checked. Defaults to now. */
  readonly time?: Date;
}

/**
 * Applies a signed network update.
 *
 * Operators use these updates to distribute new enclave identities and endpoints. An app should store the file and
 * apply it on every start.
 *
 * @param network The description that is built into the app. It must name the app's Fog, which a preset may not.
 * @param signedFile The contents of the downloaded file.
 * @param keys The pinned Ed25519 public keys, 32 bytes each. One of them must have signed the file.
 * @param options The time against which the file's expiry date is checked.
 * @returns The description in `signedFile` if it is newer than `network`, and `network` otherwise.
 * @throws `InvalidNetwork` if the file is malformed.
 * @throws `NetworkNotTrusted` if no pinned key signed the file, it is for a different chain, or it has expired.
 * @example
 * ```ts
 * import { type Network, updatedNetwork } from "@mobilecoin-ts/client";
 *
 * declare const builtIn: Network;
 * declare const signedFile: string;
 * declare const pinnedKey: Uint8Array;
 *
 * const network = updatedNetwork(builtIn, signedFile, [pinnedKey]);
 * ```
 */
export function updatedNetwork(
  network: Network,
  signedFile: string,
  keys: readonly Uint8Array[],
  options?: UpdatedNetworkOptions,
): Network;
export function updatedNetwork(
  network: Network,
  signedFile: string,
  keys: readonly Uint8Array[],
  options: UpdatedNetworkOptions = {},
  ...extra: unknown[]
): Network {
  rejectExtraArguments(
    "updatedNetwork(network, signedFile, keys, options)",
    extra,
    "put all options in one object",
  );
  // Ignoring this option would leave the caller without protection against a replayed file.
  if (readField(options, "store") !== undefined)
    throw new TypeError("the store option requires updatedNetwork from the worker or React Native entry");
  if (typeof signedFile !== "string")
    throw new TypeError(
      `expected the signed file's text, got ${typeof signedFile}; without a file, use the network itself`,
    );
  const { time = new Date() } = checkOptions("updatedNetwork", options, { time: "date" });
  const { network: replacement, expires } = verifySignedNetwork(network, signedFile, keys);
  if (expires < time.toISOString().slice(0, 10)) {
    throw notTrustedError(
      "expired",
      `it was valid until ${expires}; ask its publisher for a new one, or correct this device's clock if it is ahead`,
    );
  }
  return replacement.asOf > network.asOf ? replacement : network;
}

/** Returns a file's contents after checking its signer and chain, but not its expiry date. Throws like `updatedNetwork`. */
export function verifySignedNetwork(
  network: Network,
  signedFile: string,
  keys: readonly Uint8Array[],
): SignedNetwork {
  const { network: replacement, expires, signers } = readSignedNetwork(signedFile);
  if (!signers.some((signer) => keys.some((pinned) => equalBytes(pinned, signer)))) {
    throw notTrustedError("signature", "it is not signed by a key that this app trusts");
  }
  if (replacement.chainId === "" || replacement.chainId !== network.chainId) {
    throw notTrustedError(
      "chain",
      `it is for chain "${replacement.chainId}", but this app uses chain "${network.chainId}"`,
    );
  }
  return { network: replacement, expires, signers };
}

function messageOf(signed: string): Uint8Array {
  return utf8(CONTEXT + signed);
}

function notTrustedError(reason: "signature" | "chain" | "expired", detail: string): SdkError {
  return new SdkError("NetworkNotTrusted", `The signed network was rejected: ${detail}.`, {
    data: { reason },
  });
}
