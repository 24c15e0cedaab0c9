import { once } from "node:events";
import { mkdtempDisposableSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { Terminal } from "./terminal.ts";

/** A server that prints the line that `Terminal` waits for. */
const SERVER = `require("net").createServer().listen("socket", () => console.log("Press Ctrl-C to stop."))`;

test.skipIf(process.platform === "win32")("servers stop when their shell exits", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "terminal-"));
  const terminal = new Terminal(directory.path, { PATH: process.env.PATH });
  try {
    await terminal.run({ isServer: true, commands: `'${process.execPath}' -e '${SERVER}'` });
    const connection = connect(join(directory.path, "socket")).resume();
    // The connection is reset if the server has not accepted it yet, which also closes it.
    connection.on("error", () => {});
    await once(connection, "connect");

    await expect(terminal.run({ isServer: false, commands: "exit" })).rejects.toThrow();

    await expect.poll(() => connection.closed).toBe(true);
  } finally {
    terminal.close();
  }
});
