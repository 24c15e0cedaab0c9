import { execFileSync } from "node:child_process";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findTlsWarning } from "./tls-warning.ts";

test("warns about each host that a certificate does not cover", () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "fog-tls-"));
  const names = "DNS:fog.example.com,DNS:*.example.org,IP:192.0.2.1,IP:2001:db8::1";
  const request = `req -x509 -newkey ed25519 -nodes -subj /CN=Fog -addext subjectAltName=${names} -keyout key.pem -out chain.pem`;
  execFileSync("openssl", request.split(" "), { cwd: directory.path, stdio: "ignore" });
  const chain = join(directory.path, "chain.pem");

  for (const host of ["fog.example.com", "fog.example.org", "192.0.2.1", "[2001:db8::1]"])
    expect(findTlsWarning(chain, host)).toBeUndefined();
  for (const host of ["other.example.com", "example.org", "a.b.example.org", "192.0.2.2", "[2001:db8::2]"])
    expect(findTlsWarning(chain, host)).toContain(`does not cover ${host}`);
});
