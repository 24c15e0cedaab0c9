import { dirname, isAbsolute, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { usualThreshold } from "@mobilecoin-ts/consensus";
import {
  list,
  mapped,
  optional,
  readToml,
  refuseValue,
  type Shape,
  struct,
  text,
  u32,
  u64,
  withDefault,
} from "@mobilecoin-ts/documents";
import { readTextFile } from "@mobilecoin-ts/documents/files";
import { readPublicKey } from "@mobilecoin-ts/operations/trust";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { ServiceUri } from "@mobilecoin-ts/wire";

export interface DescribedNode {
  readonly name: string;
  readonly peerUri: ServiceUri;
  /** The 32-byte Ed25519 public key. */
  readonly publicKey: Uint8Array;
  /** The archive URL, with a trailing slash. */
  readonly archive: string;
}

interface DescribedToken {
  readonly tokenId: bigint;
  /** The minimum fee, in smallest units. */
  readonly minimumFee: bigint;
  /** The governors' Ed25519 public keys. */
  readonly governors: readonly Uint8Array[];
  readonly threshold: number | undefined;
}

/** The definition of a new network, as agreed on by its operators. */
export interface NetworkDescription {
  readonly threshold: number;
  readonly nodes: readonly DescribedNode[];
  readonly tokens: readonly DescribedToken[];
}

/** Reads a network description. @throws DocumentError with the position of the problem; UserError for an invalid key */
export function readDescription(file: string): NetworkDescription {
  const schema = descriptionSchema(dirname(resolve(file)));
  const { threshold, ...network } = readToml(readTextFile(file), schema, { name: file, strict: true });
  return { ...network, threshold: threshold ?? usualThreshold(network.nodes.length - 1) };
}

function descriptionSchema(directory: string) {
  const publicKey = checked(text, (key) =>
    readPublicKey(/^[0-9a-f]{64}$/i.test(key) ? key : resolve(directory, key)),
  );
  const node = struct<DescribedNode>({
    name: ["name", checked(text, requireName)],
    peerUri: ["peer_uri", checked(text, (uri) => new ServiceUri("consensusPeer", uri))],
    publicKey: ["public_key", publicKey],
    archive: ["archive", checked(text, (location) => archiveUrlOf(location, directory))],
  });
  const token = struct<DescribedToken>({
    tokenId: ["token_id", u64],
    minimumFee: ["minimum_fee", u64],
    governors: ["governors", list(publicKey)],
    threshold: ["threshold", optional(u32)],
  });
  return struct<Omit<NetworkDescription, "threshold"> & { readonly threshold: number | undefined }>({
    threshold: ["threshold", optional(u32)],
    nodes: ["nodes", list(node)],
    tokens: ["tokens", withDefault(list(token), () => [])],
  });
}

/**
 * Returns a schema that parses a string with `read`. The schema cannot encode values, because network descriptions are
 * never written.
 */
function checked<T>(inner: Shape<string>, read: (value: string) => T): Shape<T> {
  return mapped(
    inner,
    (value) => {
      try {
        return read(value);
      } catch (cause) {
        throw refuseValue(`is invalid: ${reasonOf(cause)}`, cause);
      }
    },
    String,
  );
}

function requireName(name: string): string {
  if (/^[\w.-]+$/.test(name) && !/^\.+$/.test(name)) return name;
  throw new Error("a name may contain only letters, digits, dots, underscores and dashes");
}

function archiveUrlOf(location: string, directory: string): string {
  const url =
    URL.canParse(location) && !isAbsolute(location)
      ? location
      : pathToFileURL(resolve(directory, location)).href;
  return url.endsWith("/") ? url : `${url}/`;
}
