import { readFileSync } from "node:fs";

export interface Instruction {
  readonly keyword: string;
  readonly text: string;
}

/** Returns the instructions of each stage in a Containerfile, starting with its `FROM`. */
export function readStages(file: string): Instruction[][] {
  const stages: Instruction[][] = [];
  for (const line of readFileSync(file, "utf8")
    .replaceAll(/\s*\\\n\s*/g, " ")
    .split("\n")) {
    if (line === "" || line.startsWith("#")) continue;
    const [keyword = "", ...words] = line.split(" ");
    if (keyword === "FROM") stages.push([]);
    stages.at(-1)?.push({ keyword, text: words.join(" ") });
  }
  return stages;
}
