import { describe, expect, test } from "vitest";
import { ScriptedMachine } from "./scripted-machine.ts";

const SCRIPT = "deploy/fog/obtain-certificate.sh";
const SETTINGS = { DOMAIN: "fog.test", ADDRESS: "10.0.0.11" };

describe.runIf(process.platform === "linux")("obtain-certificate.sh", () => {
  test("installs the certificate for the host", () => {
    using machine = new ScriptedMachine({ certbot: ":", install: ":" });
    machine.write("etc/letsencrypt/live/fog.test/fullchain.pem", "certificate");
    const { status, calls } = machine.run([SCRIPT], SETTINGS);
    expect(status).toBe(0);
    expect(calls.at(-1)).toMatch(/^install -o mobilecoin -m 600 .*fog\.test\/fullchain\.pem$/);
  });

  test("prints the reason for this run's rejection, which Certbot only logs", () => {
    using machine = new ScriptedMachine({ certbot: "echo AttributeError >&2; exit 1", install: ":" });
    const lines = ["dns :: no record", "rateLimited :: too many certificates"].map(
      (reason) => `DEBUG:certbot version: 2.1.0\nacme.messages.Error: urn:ietf:params:acme:error:${reason}\n`,
    );
    machine.write("var/log/letsencrypt/letsencrypt.log", lines.join(""));
    const { status, stderr, calls } = machine.run([SCRIPT], SETTINGS);
    expect(status).toBe(1);
    expect(stderr).toMatch(/too many certificates\n.*letsencrypt\.log/);
    expect(stderr).not.toContain("no record");
    expect(calls).toHaveLength(1);
  });
});
