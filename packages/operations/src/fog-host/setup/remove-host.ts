import { RecoveryDatabase } from "@mobilecoin-ts/recovery";
import { UserError } from "../../user-error.ts";
import { readSiteSettings } from "../config/read-settings.ts";
import { HostRegistry } from "../keys/host-registry.ts";

/** Unregisters a stopped host, and returns the text to print. @throws UserError; RecoveryError */
export async function removeHost(directory: string, address: string): Promise<string> {
  const site = await readSiteSettings(directory);
  if (site.database === undefined) throw new UserError("a trial on the embedded database has no other hosts");
  if (address === site.peerAddress)
    throw new UserError(`${address} is this host`, { advice: "run the command on a host that remains" });

  await using database = RecoveryDatabase.onServer({ url: site.database.url, writable: true });
  const registry = new HostRegistry(database, site.database.token);
  const hosts = await registry.read();
  const host = hosts.find((other) => other.address === address);
  if (host === undefined) {
    throw new UserError(`no host is registered at ${address}`, {
      advice: `the registered hosts are: ${hosts.map((other) => other.address).join(", ") || "none"}`,
    });
  }
  if (host.isRunning)
    throw new UserError(`the host ${address} is running`, {
      advice: "stop it, wait 15 seconds, and repeat the command",
    });

  await database.hosts.remove(address);
  return `Removed the host ${address}. No key was deleted, and the host registers again if it starts.
Remove it from your load balancer and from Prometheus too.`;
}
