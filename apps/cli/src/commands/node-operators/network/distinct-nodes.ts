import { bytesToHex } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";
import type { DescribedNode } from "./description.ts";

/** The fields that must be unique, each with the form in which its values are compared. */
const UNIQUE_FIELDS: readonly {
  readonly field: string;
  readonly normalize: (node: DescribedNode) => string;
  readonly advice: string;
}[] = [
  {
    field: "name",
    // A name becomes a directory, and some file systems ignore case and trailing dots.
    normalize: ({ name }) => name.toLowerCase().replace(/\.+$/, ""),
    advice: "give each node its own name; names that differ only in case share a directory on some systems",
  },
  {
    field: "public_key",
    normalize: ({ publicKey }) => bytesToHex(publicKey),
    advice: "generate a separate key for each node with: mobilecoin network new-key",
  },
  {
    field: "peer_uri address",
    normalize: ({ peerUri: { host, port } }) =>
      `${host
        .toLowerCase()
        .replace(/\.$/, "")
        .replace(/^localhost$/, "127.0.0.1")}:${port}`,
    advice: "give each node its own host or port",
  },
];

/** Checks that no two nodes share a name, key or address. @throws UserError that names both nodes */
export function requireDistinctNodes(file: string, nodes: readonly DescribedNode[]): void {
  for (const { field, normalize, advice } of UNIQUE_FIELDS) {
    const seen = new Map<string, string>();
    for (const [index, node] of nodes.entries()) {
      const [value, label] = [normalize(node), `node ${index + 1} ("${node.name}")`];
      const earlier = seen.get(value);
      if (earlier !== undefined)
        throw new UserError(`${file}: ${earlier} and ${label} have the same ${field}, ${value}`, { advice });
      seen.set(value, label);
    }
  }
}
