// Preload this module to log every TCP connection attempt and DNS query of a process on standard error. The queries are
// not sent.
import dns from "node:dns";
import { syncBuiltinESMExports } from "node:module";
import { isIP, Socket } from "node:net";

Socket.prototype.connect = new Proxy(Socket.prototype.connect, {
  apply(connect, socket: Socket, args) {
    socket.on("connectionAttempt", (ip, port) => process.stderr.write(`outgoing: ${ip}:${port}\n`));
    return Reflect.apply(connect, socket, args);
  },
});

for (const api of [dns, dns.promises]) {
  for (const name of Object.keys(api).filter((key) => /^(?:lookup|resolve|reverse)/.test(key))) {
    const original = Reflect.get(api, name);
    Reflect.set(api, name, (host: string, ...rest: unknown[]) => {
      if (name === "lookup" && isIP(host) !== 0) return original(host, ...rest);
      process.stderr.write(`outgoing: DNS ${host}\n`);
      throw new Error("DNS is disabled");
    });
  }
}
syncBuiltinESMExports();
