interface KeyHost {
  /** The ingest enclave of the host's release. Only the keys in that enclave can be copied. */
  readonly enclave?: string | undefined;
  readonly servers: readonly { readonly key: string; readonly enclave: string }[];
}

/** Returns whether a host lacks a key that only previous releases' servers have, as after it joins during an upgrade. */
export function isStranded(key: string, hosts: readonly KeyHost[]): boolean {
  const holds = ({ servers }: KeyHost) => servers.some((server) => server.key === key);
  const canShare = ({ enclave, servers }: KeyHost) =>
    servers.some((server) => server.key === key && server.enclave === enclave);
  return hosts.some(holds) && !hosts.every(holds) && !hosts.some(canShare);
}
