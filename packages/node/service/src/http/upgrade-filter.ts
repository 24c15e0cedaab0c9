import { IncomingMessage } from "node:http";

/**
 * Returns a request class with which a server treats an upgrade offer as an ordinary request unless `accepts` returns true. Node's
 * `shouldUpgradeCallback` does the same, but exists only from 22.21 and 24.9.
 */
export function requestClassForUpgrades(
  accepts: (request: IncomingMessage) => boolean,
): typeof IncomingMessage {
  const offers = new WeakSet<IncomingMessage>();
  return class extends IncomingMessage {
    /** Node's parser sets this property, and its server reads it after the headers have been added. */
    get upgrade(): boolean {
      return offers.has(this) && (this.method === "CONNECT" || accepts(this));
    }

    set upgrade(isOffered: boolean | null) {
      if (isOffered === true) offers.add(this);
      else offers.delete(this);
    }
  };
}
