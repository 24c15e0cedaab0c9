/** Joins Prometheus expositions whose series have different labels. The format allows only one group for each metric. */
export function mergeMetrics(texts: readonly string[]): string {
  const families = new Map<string, string[]>();
  for (const family of texts.flatMap((text) => text.split(/^(?=# HELP )/m))) {
    const name = /^# HELP (\S+)/.exec(family)?.[1];
    if (name === undefined) continue;
    const lines = family.split("\n").filter((line) => line !== "");
    const earlier = families.get(name);
    families.set(name, earlier?.concat(lines.filter((line) => !line.startsWith("#"))) ?? lines);
  }
  return `${[...families.values()].flat().join("\n")}\n`;
}
