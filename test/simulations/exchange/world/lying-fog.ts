import { checkKeyImagesResponseCodec, getOutputsResponseCodec, KEY_IMAGE_CODES } from "@mobilecoin-ts/fog";
import type { EnclaveCall } from "@mobilecoin-ts/fog/client";
import type { FogNetwork } from "@mobilecoin-ts/sdk/fog";
import { fakeFogHint } from "@mobilecoin-ts/transaction";
import type { MemoryFogNetwork } from "../../../../packages/wallet/sdk/src/testing/memory-fog-network.ts";

type Lie = "fogInvents" | "fogAlters" | "fogWithholds";

/** Makes Fog invent, alter and withhold spends, records and ring members whenever `lies` returns true. */
export function corruptFog({ view, ledgerService }: MemoryFogNetwork, lies: (lie: Lie) => boolean): void {
  const append = view.append.bind(view);
  view.append = (outputs, time) => {
    const recorded = outputs.map((txOut) => {
      if (lies("fogWithholds")) return { ...txOut, eFogHint: fakeFogHint() };
      return lies("fogAlters") ? { ...txOut, targetKey: txOut.publicKey } : txOut;
    });
    return append(recorded, time);
  };

  const services: Record<"checkKeyImages" | "getOutputs", EnclaveCall> = ledgerService.services;
  const { checkKeyImages, getOutputs } = services;
  services.checkKeyImages = async (...request) => {
    const response = checkKeyImagesResponseCodec.decode(await checkKeyImages(...request));
    const results = response.results.map((result) => {
      if (lies("fogWithholds")) return { ...result, code: KEY_IMAGE_CODES.notSpent };
      if (!lies("fogInvents")) return result;
      return { ...result, code: KEY_IMAGE_CODES.spent, spentAt: response.blockCount - 1n };
    });
    return checkKeyImagesResponseCodec.encode({ ...response, results });
  };
  services.getOutputs = async (...request) => {
    const response = getOutputsResponseCodec.decode(await getOutputs(...request));
    const [first] = response.results;
    const isAltered = first !== undefined && lies("fogAlters");
    const results = response.results.map((result) =>
      isAltered ? { ...first, index: result.index } : result,
    );
    return getOutputsResponseCodec.encode({ ...response, results });
  };
}

/** Makes a client's output lookups return false blocks, or nothing, whenever `lies` returns true. */
export function corruptLookups(fog: FogNetwork, lies: (lie: Lie) => boolean): FogNetwork {
  const find = fog.findTxOutBlock.bind(fog);
  fog.findTxOutBlock = async (...request) => {
    const blockIndex = await find(...request);
    if (lies("fogWithholds")) return undefined;
    return lies("fogInvents") ? 1n : blockIndex;
  };
  return fog;
}
