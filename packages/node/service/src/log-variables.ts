import { createSocket } from "node:dgram";
import { hostname } from "node:os";
import { type DestinationStream, type LoggerOptions, pino } from "pino";
import { registerDirectHost } from "./client/active-proxy.ts";
import { ServiceError } from "./error.ts";

/** The maximum length of a message logged over UDP. Longer messages may not fit in a packet. */
const MAX_PACKET_MESSAGE = 60_000;
const CUT = "... <trimmed>";

/** The reference's number and name for each log level. */
const REFERENCE_LEVELS: Readonly<Record<string, readonly [number, string]>> = {
  fatal: [1, "CRIT"],
  error: [2, "ERRO"],
  warn: [3, "WARN"],
  info: [4, "INFO"],
  debug: [5, "DEBG"],
  trace: [6, "TRCE"],
};

/** The format and destination of log lines. */
export interface LogOutput {
  /** Whether JSON was requested explicitly, in which case it is also used on a terminal. */
  readonly isJson: boolean;
  readonly form: LoggerOptions;
  /** 1 for standard output, or 2 for standard error. */
  readonly fileDescriptor: 1 | 2;
  readonly open: () => DestinationStream;
}

/**
 * Reads the reference's logging variables: `MC_LOG_JSON=1`, `MC_LOG_STDERR`, `MC_LOG_UDP_JSON=host:port` and
 * `MC_LOG_EXTRA_CONTEXT=key=value,…`. If JSON is requested, it uses the reference's field names.
 *
 * @throws ServiceError `LogFilter` if a variable is malformed.
 */
export function logOutput(name: string, variables: NodeJS.ProcessEnv = process.env): LogOutput {
  const { MC_LOG_JSON, MC_LOG_STDERR = "1", MC_LOG_UDP_JSON, MC_LOG_EXTRA_CONTEXT = "" } = variables;
  const isJson = MC_LOG_JSON === "1" || MC_LOG_UDP_JSON !== undefined;
  const context = contextOf(MC_LOG_EXTRA_CONTEXT);
  const fileDescriptor = MC_LOG_STDERR === "1" ? 2 : 1;
  return {
    isJson,
    form: isJson ? referenceFormat(name, context) : { name, ...baseWith(context) },
    fileDescriptor,
    open() {
      const output = pino.destination(fileDescriptor);
      if (MC_LOG_UDP_JSON === undefined) return output;
      const streams = [output, packetStream(MC_LOG_UDP_JSON)];
      return pino.multistream(streams.map((stream) => ({ stream, level: "trace" })));
    },
  };
}

function contextOf(text: string): Readonly<Record<string, string>> {
  const pairs = text.split(",").filter((pair) => pair !== "");
  return Object.fromEntries(
    pairs.map((pair) => {
      const [key = "", value, ...more] = pair.split("=");
      if (value !== undefined && more.length === 0) return [key, value];
      throw new ServiceError(
        "LogFilter",
        `invalid MC_LOG_EXTRA_CONTEXT entry ${JSON.stringify(pair)}; expected key=value,…`,
      );
    }),
  );
}

function baseWith(context: Readonly<Record<string, string>>): LoggerOptions {
  return Object.keys(context).length === 0
    ? {}
    : { base: { pid: process.pid, hostname: hostname(), ...context } };
}

function referenceFormat(name: string, context: Readonly<Record<string, string>>): LoggerOptions {
  return {
    base: { "mc.app": name, ...context },
    messageKey: "message",
    timestamp: () => `,"ts":"${new Date().toISOString()}"`,
    formatters: {
      level(label) {
        const [level, short] = REFERENCE_LEVELS[label] ?? [0, label];
        return { level, level_str: short };
      },
    },
    mixin(_fields, _level, logger) {
      const { module } = logger.bindings();
      return module === undefined ? {} : { "mc.module": `${name}::${module}` };
    },
  };
}

/** Returns a stream that sends each line as a UDP packet. Lost packets are not reported. */
function packetStream(address: string): DestinationStream {
  const [, host = "", port = ""] = /^\[?(.*?)\]?:(\d{1,5})$/.exec(address) ?? [];
  if (host === "" || Number(port) > 65_535) {
    throw new ServiceError(
      "LogFilter",
      `invalid MC_LOG_UDP_JSON ${JSON.stringify(address)}; expected host:port`,
    );
  }
  registerDirectHost("MC_LOG_UDP_JSON", host);
  const socket = createSocket(host.includes(":") ? "udp6" : "udp4");
  socket.on("error", () => {});
  socket.unref();
  return { write: (line) => socket.send(truncateToPacket(line.trimEnd()), Number(port), host, () => {}) };
}

function truncateToPacket(line: string): string {
  if (line.length <= MAX_PACKET_MESSAGE) return line;
  const { message, ...fields } = JSON.parse(line);
  const text = String(message);
  return JSON.stringify({ ...fields, message: `${text.slice(0, MAX_PACKET_MESSAGE - CUT.length)}${CUT}` });
}
