import { type Theme, useData } from "vitepress";
import DefaultTheme from "vitepress/theme-without-fonts";
import { defineComponent, h, onMounted, ref, watch } from "vue";
import { buildDiagramOptions, MIN_SCALE, readDiagramWidth } from "./diagram-style.ts";
import { addNavigation } from "./navigation.ts";
import { SearchBox } from "./search-box.ts";
import "./theme.css";
import "./search-box.css";
import "./landing.css";

let diagramCount = 0;

/** Draws a diagram in the browser. Mermaid is bundled with the site, and loads only on pages that use it. */
const MermaidDiagram = defineComponent({
  props: { source: { type: String, required: true } },
  setup(props) {
    const { isDark } = useData();
    const svg = ref("");
    async function draw(): Promise<void> {
      const { default: mermaid } = await import("mermaid");
      mermaid.initialize(buildDiagramOptions(isDark.value));
      svg.value = (await mermaid.render(`diagram-${diagramCount++}`, decodeURIComponent(props.source))).svg;
    }
    onMounted(() => watch([isDark, () => props.source], draw, { immediate: true }));
    return () =>
      // Safari scrolls an element with the keyboard only if it can take the focus.
      h("div", { class: "diagram", tabindex: 0, role: "group", "aria-label": "Diagram" }, [
        h("div", {
          style: { minWidth: `${readDiagramWidth(svg.value) * MIN_SCALE}px` },
          innerHTML: svg.value,
        }),
      ]);
  },
});

export default {
  extends: DefaultTheme,
  Layout: () => h(DefaultTheme.Layout, null, { "nav-bar-content-before": () => h(SearchBox) }),
  enhanceApp({ app, siteData }) {
    app.component("MermaidDiagram", MermaidDiagram);
    siteData.value = { ...siteData.value, themeConfig: addNavigation(siteData.value.themeConfig) };
  },
} satisfies Theme;
