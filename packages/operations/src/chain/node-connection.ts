import { ConsensusNodeClient } from "@mobilecoin-ts/consensus";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { ServiceUri, WireError } from "@mobilecoin-ts/wire";
import { UserError } from "../user-error.ts";

/** A disposable connection to one consensus node. */
export interface NodeConnection extends AsyncDisposable {
  readonly uri: ServiceUri;
  readonly client: Pick<ConsensusNodeClient, "lastBlockInfo" | "propose">;
}

/**
 * A function that opens a node connection. Commands accept it as a parameter so that tests can run without a network.
 */
export type OpenNode = (uri: string, chainId: string) => NodeConnection;

/**
 * Returns a node connection that connects on its first call. Calls send the URI's username and password as credentials.
 * They also send the chain id, unless it is empty.
 */
export const openNode: OpenNode = (text, chainId) => {
  const uri = readNodeUri(text);
  const transport = grpcTransport(uri, chainId === "" ? {} : { chainId });
  return {
    uri,
    client: new ConsensusNodeClient(transport),
    async [Symbol.asyncDispose]() {
      transport.close();
    },
  };
};

/** Parses the client URI of a consensus node. @throws UserError if it is invalid */
export function readNodeUri(text: string): ServiceUri {
  try {
    return new ServiceUri("consensusClient", text);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    // Do not echo the URI, because it may contain a password.
    throw new UserError("invalid consensus node URI", {
      cause,
      advice: "expected a URI such as mc://node.example:443/ or, without TLS, insecure-mc://localhost:3223/",
    });
  }
}
