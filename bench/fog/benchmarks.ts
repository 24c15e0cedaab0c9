import type { Figure } from "./figure.ts";
import type { ServerKind } from "./startup-server.ts";

export interface Benchmark {
  /** The prefix that selects the benchmark. */
  readonly name: string;
  /** Whether `--against` also runs it in the other commit. Such a benchmark imports only released package exports. */
  readonly isComparable?: boolean;
  /** Whether it starts `fog run`, for which the package is installed. */
  readonly runsHost?: boolean;
  /** Imports the benchmark's module on demand, because the other commit cannot load every module. */
  readonly measure: () => Promise<readonly Figure[]>;
}

/** Returns all Fog benchmarks, at their full sizes or at small ones. */
export function benchmarks(isQuick: boolean): readonly Benchmark[] {
  const seconds = isQuick ? 1 : 6;
  const exponent = isQuick ? 16 : 20;
  const startup = (kind: ServerKind, records: number): Benchmark => {
    const name = `startup.${kind}.${records}.`;
    return {
      name,
      isComparable: true,
      measure: async () =>
        (await import("./startup-figures.ts")).startupFigures(name, { kind, records, seconds }),
    };
  };
  return [
    ...(["view", "key-images"] as const).map((kind) => ({
      name: `map.${kind}`,
      isComparable: true,
      measure: async () => (await import("./map-figures.ts")).lookupFigures(kind, exponent, seconds),
    })),
    {
      name: "map.users",
      isComparable: true,
      measure: async () => (await import("./map-figures.ts")).counterFigures(exponent, seconds),
    },
    ...(isQuick ? [6144] : [6144, 655_360]).map((leaves) => ({
      name: `stash.${leaves}`,
      measure: async () => (await import("./stash-figures.ts")).stashFigures(leaves, isQuick ? 1e6 : 2e7),
    })),
    ...(isQuick ? [20_000] : [1_000_000, 10_000_000]).flatMap((records) =>
      (["view", "ledger"] as const).map((kind) => startup(kind, records)),
    ),
    {
      name: "stripes.",
      measure: async () =>
        (await import("./stripe-figures.ts")).stripeFigures(isQuick ? 20_000 : 10_000_000, seconds),
    },
    ...(isQuick ? [100_000] : [1_000_000, 10_000_000]).map((count) => ({
      name: `restart.${count}.`,
      runsHost: true,
      isComparable: true,
      measure: async () => (await import("./restart-figures.ts")).restartFigures(count, seconds),
    })),
    ...(isQuick ? [20_000] : [1_000_000, 10_000_000]).map((count) => ({
      name: `outputs.${count}.`,
      measure: async () => (await import("./output-figures.ts")).outputFigures(count),
    })),
    ...[2.5, 100].map((size) => ({
      name: `feed.${size}.`,
      measure: async () => (await import("./feed-figures.ts")).feedFigures(size, isQuick ? 20_000 : 200_000),
    })),
    {
      name: "throughput.partitions.",
      measure: async () =>
        (await import("./throughput-figures.ts")).partitionFigures(2 ** (exponent + 1), seconds, 100),
    },
    {
      name: "throughput.replicas.",
      measure: async () =>
        (await import("./throughput-figures.ts")).replicaFigures(isQuick ? 12_000 : 196_608, seconds, 100),
    },
    ...[100, 500].map((keys) => ({
      name: `overload.${keys}.`,
      measure: async () =>
        (await import("./throughput-figures.ts")).overloadFigures(isQuick ? 12_000 : 196_608, seconds, keys),
    })),
    {
      name: "calls.",
      isComparable: true,
      measure: async () => (await import("./call-figures.ts")).callFigures(isQuick ? 1000 : 4000),
    },
    ...(["http", "grpc"] as const).map((protocol) => ({
      name: `waiting.${protocol}.`,
      runsHost: true,
      measure: async () =>
        (await import("./waiting-figures.ts")).waitingFigures(protocol, isQuick ? 500 : 10_000),
    })),
    {
      name: "poll.",
      isComparable: true,
      measure: async () => (await import("./poll-figures.ts")).pollFigures(isQuick ? 500 : 10_000),
    },
    {
      name: "view.",
      measure: async () => (await import("./view-figures.ts")).viewFigures(isQuick ? 5000 : 100_000, seconds),
    },
    ...[1, 100, 10_000].map((users) => ({
      name: `ingest.blocks.${users}`,
      measure: async () => [await (await import("./ingest-figures.ts")).ingestFigure(users)],
    })),
    {
      name: "ingest.catchUp",
      isComparable: true,
      measure: async () => (await import("./ingest-figures.ts")).ingestCatchUpFigures(isQuick ? 1000 : 4000),
    },
    {
      name: "host.",
      runsHost: true,
      measure: async () => (await import("./host-figures.ts")).hostFigures(isQuick ? 2 : 15),
    },
    {
      name: "payment.visible",
      runsHost: true,
      isComparable: true,
      measure: async () => (await import("./payment-figures.ts")).paymentFigures(isQuick ? 4 : 20),
    },
    {
      name: "payment.idle",
      runsHost: true,
      isComparable: true,
      measure: async () => (await import("./payment-figures.ts")).idleFigures(isQuick ? 75 : 300),
    },
  ];
}
