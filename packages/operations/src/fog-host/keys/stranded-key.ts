interface KeyHost {
  /** The ingest enclave of the host's release, which is the only one into which it copies keys. */
  readonly enclave?: string | undefined;
  readonly servers: readonly { readonly key: string; readonly enclave: string }[];
}

/** Returns whether one of the hosts has a key that another can never copy, as after a host joins during an upgrade. */
export function isStranded(key: string, hosts: readonly KeyHost[]): boolean {
  const holders = hosts.flatMap(({ servers }) => servers).filter((server) => server.key === key);
  if (holders.length === 0) return false;
  return hosts
    .filter(({ servers }) => servers.every((server) => server.key !== key))
    .some(({ enclave }) => holders.every((holder) => holder.enclave !== enclave));
}
