/** Fits diagrams to a phone's screen without making their text too small to read. */
import type { MermaidConfig } from "mermaid";

const FONT_SIZE = 14;
const MIN_FONT_SIZE = 11;

/** A diagram shrinks to fit the page, but only to this fraction of its size. */
export const MIN_SCALE = MIN_FONT_SIZE / FONT_SIZE;

/** Returns Mermaid's options. Its defaults leave wide gaps and do not wrap a sequence diagram's labels. */
export function buildDiagramOptions(isDark: boolean): MermaidConfig {
  return {
    startOnLoad: false,
    theme: isDark ? "dark" : "neutral",
    fontSize: FONT_SIZE,
    themeVariables: { fontSize: `${FONT_SIZE}px` },
    flowchart: {
      minNodeWidth: 48,
      diagramPadding: 4,
      nodeSpacing: 16,
      rankSpacing: 32,
      padding: 8,
      wrappingWidth: 140,
    },
    state: { minNodeWidth: 48, nodeSpacing: 16, rankSpacing: 32 },
    sequence: { diagramMarginX: 4, actorMargin: 12, width: 96, height: 44, mirrorActors: false, wrap: true },
  };
}

/** Returns the width of a rendered diagram at its full size, in pixels. */
export function readDiagramWidth(svg: string): number {
  return Number(/viewBox="\S+ \S+ (\S+)/.exec(svg)?.[1] ?? 0);
}
