import { generateKeyPairSync } from "node:crypto";
import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { connect as tlsConnect } from "node:tls";
import { Code, createClient } from "@connectrpc/connect";
import { createGrpcWebTransport } from "@connectrpc/connect-node";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { Health } from "@mobilecoin-ts/wire/gen/health_pb";
import { describe, expect, test } from "vitest";
import { ServiceError } from "../error.ts";
import { createLogger } from "../logger.ts";
import { selfSigned } from "../testing/self-signed.ts";
import { closed, DATA, echo, failureOf, testServers } from "../testing/test-servers.ts";
import { type RunningServer, startServer } from "./start-server.ts";

const { cleanups, clientOf, dial, serve } = testServers();

describe("TLS", () => {
  function files(name: string) {
    const directory = mkdtempSync(join(tmpdir(), "service-tls-"));
    cleanups.push(() => rmSync(directory, { recursive: true, force: true }));
    const chainFile = join(directory, "chain.pem");
    const keyFile = join(directory, "key.pem");
    const write = (serial: number) => {
      const created = selfSigned(name, serial);
      for (const [file, text] of [
        [keyFile, created.key],
        [chainFile, created.cert],
      ] as const) {
        writeFileSync(`${file}.new`, text);
        renameSync(`${file}.new`, file);
      }
    };
    write(1);
    return { chainFile, keyFile, write };
  }

  const uriOf = (query: string, port: number) =>
    new ServiceUri("consensusClient", `mc://127.0.0.1:${port}/?${new URLSearchParams(query)}`);

  test("serves gRPC and gRPC-web, and the client verifies the CA and host name", async () => {
    const { chainFile, keyFile } = files("node.example");
    const server = await serve({ listen: uriOf(`tls-chain=${chainFile}&tls-key=${keyFile}`, 0) });
    expect(server.uri.useTls).toBe(true);
    const good = uriOf(`tls-hostname=node.example&ca-bundle=${chainFile}`, server.port);
    expect((await clientOf(good).ping({ data: DATA })).data).toEqual(DATA);
    for (const bad of [
      uriOf("tls-hostname=node.example", server.port),
      uriOf(`tls-hostname=other.example&ca-bundle=${chainFile}`, server.port),
    ]) {
      expect((await failureOf(clientOf(bad).ping({ data: DATA }))).code).toBe(Code.Unavailable);
    }
    const web = createGrpcWebTransport({
      baseUrl: `https://127.0.0.1:${server.port}`,
      httpVersion: "1.1",
      nodeOptions: { rejectUnauthorized: false },
    });
    expect((await createClient(Health, web).ping({ data: DATA })).data).toEqual(DATA);
  });

  const serialOf = (server: RunningServer): Promise<string> =>
    new Promise((resolve, reject) => {
      const socket = tlsConnect({ port: server.port, host: "127.0.0.1", rejectUnauthorized: false }, () => {
        resolve(socket.getPeerCertificate().serialNumber);
        socket.destroy();
      });
      socket.on("error", reject);
    });

  /** Waits until the server presents a different certificate. */
  async function nextSerialOf(server: RunningServer): Promise<string> {
    for (;;) {
      const serial = await serialOf(server);
      if (serial !== "01") return serial;
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
  }

  test("loads a renewed certificate without a restart, and keeps the old one while the new one is invalid", async () => {
    const { write, ...tls } = files("node.example");
    const held = Promise.withResolvers<void>();
    const logger = createLogger({
      name: "test",
      destination: { write: (line) => line.includes("kept the TLS certificate") && held.resolve() },
    });
    const server = await serve({ listen: { host: "127.0.0.1", port: 0, tls }, logger });
    expect(await serialOf(server)).toBe("01");
    writeFileSync(tls.chainFile, "nothing");
    await held.promise;
    expect(await serialOf(server)).toBe("01");
    write(2);
    expect(await nextSerialOf(server)).toBe("02");
  });

  test("keeps the old certificate if the renewed key has another algorithm than the certificate", async () => {
    const { write, ...tls } = files("node.example");
    const reloaded = Promise.withResolvers<string>();
    const logger = createLogger({
      name: "test",
      destination: { write: (line) => line.includes("TLS certificate") && reloaded.resolve(line) },
    });
    const server = await serve({ listen: { host: "127.0.0.1", port: 0, tls }, logger });
    const { privateKey } = generateKeyPairSync("ed25519");
    writeFileSync(tls.keyFile, privateKey.export({ type: "pkcs8", format: "pem" }));
    expect(await reloaded.promise).toContain("kept the TLS certificate");
    expect(await serialOf(server)).toBe("01");
  });

  test("keeps the old certificate if the renewed chain ends within a certificate's first line", async () => {
    const { write, ...tls } = files("node.example");
    const lines: string[] = [];
    const logger = createLogger({ name: "test", destination: { write: (line) => void lines.push(line) } });
    const server = await serve({ listen: { host: "127.0.0.1", port: 0, tls }, logger });
    const { key, cert } = selfSigned("node.example", 2);
    writeFileSync(tls.chainFile, `${cert}-----BEGIN CERT`);
    writeFileSync(tls.keyFile, key);
    await expect.poll(() => lines.join(), { timeout: 60_000 }).toMatch(/is truncated|reloaded/);
    expect(await serialOf(server)).toBe("01");
  });

  // As in Kubernetes, each file is a symlink through a directory symlink, and only the directory symlink is switched.
  test.each(["mounted", "mounted/..data", "links"])("detects a switched symlink, from %s", async (path) => {
    const directories = [1, 2].map((serial) => {
      const created = files("node.example");
      created.write(serial);
      return dirname(created.chainFile);
    }) as [string, string];
    const root = mkdtempSync(join(tmpdir(), "service-tls-"));
    cleanups.push(() => rmSync(root, { recursive: true, force: true }));
    for (const directory of ["mounted", "links"]) mkdirSync(join(root, directory));
    symlinkSync(directories[0], join(root, "mounted/..data"));
    for (const file of ["chain.pem", "key.pem"]) {
      symlinkSync(join("..data", file), join(root, "mounted", file));
      symlinkSync(join("../mounted", file), join(root, "links", file));
    }
    const tls = { chainFile: join(root, path, "chain.pem"), keyFile: join(root, path, "key.pem") };
    const server = await serve({ listen: { host: "127.0.0.1", port: 0, tls } });
    expect(await serialOf(server)).toBe("01");
    symlinkSync(directories[1], join(root, "mounted/..next"));
    renameSync(join(root, "mounted/..next"), join(root, "mounted/..data"));
    expect(await nextSerialOf(server)).toBe("02");
  });

  test("accepts certificate files in the encodings of other systems", async () => {
    const { chainFile, keyFile } = files("node.example");
    const { cert, key } = selfSigned("node.example", 3);
    writeFileSync(chainFile, `\ufeff${cert.replaceAll("\n", "\r\n")}`, "utf16le");
    writeFileSync(keyFile, `\ufeff${key}`);
    const server = await serve({ listen: { host: "127.0.0.1", port: 0, tls: { chainFile, keyFile } } });
    expect(await serialOf(server)).toBe("03");
    const uri = uriOf(`tls-hostname=node.example&ca-bundle=${chainFile}`, server.port);
    expect((await clientOf(uri).ping({ data: DATA })).data).toEqual(DATA);
  });

  test("does not exit on SIGHUP", async () => {
    const before = process.listenerCount("SIGHUP");
    const { write, ...tls } = files("node.example");
    const server = await serve({ listen: { host: "127.0.0.1", port: 0, tls } });
    expect(process.listenerCount("SIGHUP")).toBe(before + 1);
    await server.close();
    expect(process.listenerCount("SIGHUP")).toBe(before);
  });

  test("does not start without valid files", async () => {
    const { chainFile } = files("a");
    const start = (query: string) => startServer({ listen: uriOf(query, 0), routes: echo });
    for (const query of ["", `tls-chain=${chainFile}`, `tls-chain=${chainFile}&tls-key=${chainFile}`]) {
      await expect(start(query)).rejects.toThrow(ServiceError);
    }
  });

  test("survives garbage instead of a handshake", async () => {
    const { write, ...tls } = files("node.example");
    const server = await serve({ listen: { host: "127.0.0.1", port: 0, tls } });
    const socket = dial(server);
    socket.write("GET / HTTP/1.1\r\n\r\n");
    await closed(socket);
    expect(await serialOf(server)).toBe("01");
  });
});
