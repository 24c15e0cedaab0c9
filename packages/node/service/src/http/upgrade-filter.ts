import { IncomingMessage } from "node:http";

/**
 * Returns a request class that makes a server treat an upgrade offer as an ordinary request unless `accepts` returns
 * true. Node's `shouldUpgradeCallback` option does the same, but requires Node.js 22.21, 24.9 or later.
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
