import { spawnSync } from "node:child_process";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { expect, test } from "vitest";
import { logOutput } from "./log-variables.ts";

const logger = new URL("./logger.ts", import.meta.url).href;

/** Returns the output of a process that logs with these environment variables, and runs code before and after it logs. */
function logWith(variables: NodeJS.ProcessEnv, before = "", after = "") {
  const script = `
    const { createLogger } = await import(${JSON.stringify(logger)});
    ${before}
    createLogger({ name: "mc_x" }).child({ module: "y" }).warn({ block: 5 }, "hello ".repeat(20_000).trimEnd());
    await new Promise((resolve) => setTimeout(resolve, 50));
    ${after}`;
  const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "--eval", script], {
    encoding: "utf8",
    env: variables,
  });
  return { stdout, stderr };
}

test("logs to standard error by default", () => {
  const { stdout, stderr } = logWith({ MC_LOG_EXTRA_CONTEXT: "site=a,rack=b," });
  expect(stdout).toBe("");
  expect(JSON.parse(stderr)).toMatchObject({ name: "mc_x", module: "y", level: 40, site: "a", rack: "b" });
});

test("uses the reference's fields for JSON logs, including those sent over UDP", async () => {
  const collector = createSocket("udp4").bind(0, "127.0.0.1");
  await once(collector, "listening");
  const packet = once(collector, "message");
  const { stdout, stderr } = logWith({
    MC_LOG_JSON: "1",
    MC_LOG_STDERR: "0",
    MC_LOG_UDP_JSON: `127.0.0.1:${collector.address().port}`,
  });
  expect(stderr).toBe("");
  const fields = { "mc.app": "mc_x", "mc.module": "mc_x::y", level: 3, level_str: "WARN", block: 5 };
  const { message, ...written } = JSON.parse(stdout);
  expect(written).toMatchObject(fields);
  expect(message).toHaveLength(119_999);
  const [content] = await packet;
  collector.close();
  const sent = JSON.parse(String(content));
  expect(sent).toMatchObject(fields);
  expect(sent.message.slice(-13)).toBe("... <trimmed>");
  expect(new Date(sent.ts).getTime()).toBeGreaterThan(0);
});

test.each([{ MC_LOG_EXTRA_CONTEXT: "site" }, { MC_LOG_UDP_JSON: "collector" }])("rejects %j", (variables) => {
  expect(() => logOutput("x", variables).open()).toThrow(expect.objectContaining({ code: "LogFilter" }));
});

test.each(["before", "after"])(
  "a proxy that is set %s the logger requires a loopback collector",
  async (order) => {
    await using collector = createSocket("udp4").bind(0, "127.0.0.1");
    await once(collector, "listening");
    const module = JSON.stringify(new URL("./proxy/index.ts", import.meta.url).href);
    const code = `(await import(${module})).useProxy("socks5://127.0.0.1:1");`;
    const logTo = (host: string) =>
      logWith(
        { MC_LOG_UDP_JSON: `${host}:${collector.address().port}` },
        ...(order === "before" ? [code] : ["", code]),
      ).stderr;
    expect(logTo("localhost")).toContain("(MC_LOG_UDP_JSON) would bypass the proxy");
    expect(logTo("127.0.0.1")).not.toContain("Error");
  },
);
