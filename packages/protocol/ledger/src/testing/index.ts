export { numberedBlock } from "./numbered-block.ts";
export { rebuilt, sampleChain } from "./sample-chain.ts";
