export { ShardError } from "../error.ts";
export { type ShardedService, type ShardPart, ShardProgram } from "./shard-program.ts";
