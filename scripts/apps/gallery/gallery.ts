/** Renders the apps' stories in headless Chromium, each in several views at once. */
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { extname } from "node:path";
import axe, { type Result, type RunOptions } from "axe-core";
import { type Browser, chromium, type Frame, type Page } from "playwright-core";
import { bundleGallery } from "./bundle.ts";
import { placeFrames, sizeFrames } from "./layout.ts";
import type { View } from "./views.ts";

const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
  ".svg": "image/svg+xml",
  ".png": "image/png",
  ".woff2": "font/woff2",
};

/** The width of the gallery page, in pixels. */
const WIDTH = 1280;
/** The maximum height of a story, in pixels. Screenshots are cropped to it. */
const MAX_HEIGHT = 3200;
/** How long the gallery may take to load, or a screenshot to render, in milliseconds. */
const LOAD_TIMEOUT_MS = 120_000;
/** How long to wait for an element of a story that has already rendered, in milliseconds. */
const ELEMENT_TIMEOUT_MS = 10_000;

interface ViewFrame {
  readonly view: View;
  readonly frame: Frame;
}

export class Gallery implements AsyncDisposable {
  readonly names: readonly string[];
  readonly #server: Server;
  readonly #browser: Browser;
  readonly #page: Page;
  readonly #frames: readonly ViewFrame[];
  /** The page errors logged since the last call to `findings`. */
  readonly #complaints: string[];
  /** The frames that show the current story, each with the story's height in that frame. */
  #shown: readonly (ViewFrame & { readonly height: number })[] = [];

  private constructor(
    server: Server,
    browser: Browser,
    page: Page,
    frames: readonly ViewFrame[],
    names: readonly string[],
    complaints: string[],
  ) {
    this.#server = server;
    this.#browser = browser;
    this.#page = page;
    this.#frames = frames;
    this.names = names;
    this.#complaints = complaints;
  }

  /** @param fontSize The browser's default font size, in pixels. */
  static async open(executablePath: string, views: readonly View[], fontSize = 16): Promise<Gallery> {
    const [files, browser] = await Promise.all([
      bundleGallery(),
      chromium.launch({
        executablePath,
        args: ["--no-sandbox", "--disable-gpu", `--blink-settings=defaultFontSize=${fontSize}`],
        timeout: 0,
      }),
    ]);
    const server = createServer(({ url = "" }, response) => {
      const name = url === "/" ? "index.html" : url.slice(1);
      const file = files.get(name);
      if (name === "favicon.ico") response.writeHead(204).end();
      else if (file === undefined) response.writeHead(404).end();
      else response.setHeader("content-type", TYPES[extname(name)] ?? "application/octet-stream").end(file);
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));

    // Disable animations so that screenshots do not capture them halfway.
    const page = await browser.newPage({ viewport: { width: WIDTH, height: 800 }, reducedMotion: "reduce" });
    page.setDefaultTimeout(LOAD_TIMEOUT_MS);
    const complaints: string[] = [];
    page.on("console", (message) => {
      if (message.type() === "error") complaints.push(message.text());
    });
    page.on("pageerror", (error) => complaints.push(String(error)));
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    await page.evaluate(placeFrames, views);
    const frames = await Promise.all(
      views.map(async (view) => {
        const element = await page.waitForSelector(`iframe[name="${view.name}"]`);
        const frame = await element.contentFrame();
        if (frame === null) throw new Error(`the frame for ${view.name} has no page`);
        await frame.waitForFunction(() => globalThis.gallery !== undefined);
        return { view, frame };
      }),
    );
    const names = await frames[0]!.frame.evaluate(() => globalThis.gallery?.names ?? []);
    page.setDefaultTimeout(ELEMENT_TIMEOUT_MS);
    return new Gallery(server, browser, page, frames, names, complaints);
  }

  /** Renders a story in every view that applies to it. */
  async show(name: string): Promise<void> {
    // A story is at least as tall as its frame, so reset the heights left by the previous story.
    await this.#page.evaluate(
      sizeFrames,
      this.#frames.map(({ view }) => view.height),
    );
    const frames = this.#frames.filter(({ view: { only = "" } }) => name.startsWith(only));
    this.#shown = await Promise.all(
      frames.map(async ({ view, frame }) => {
        const height = await frame.evaluate(([scene, look]) => globalThis.gallery?.show(scene, look), [
          name,
          view,
        ] as const);
        return { view, frame, height: Math.min(height ?? 0, MAX_HEIGHT) };
      }),
    );
  }

  /** The frame that shows the current story's first view. Interaction tests use it. */
  get frame(): Frame {
    return this.#frames[0]!.frame;
  }

  /** Returns the current story's problems: serious axe violations, horizontal overflow and page errors. */
  async findings(): Promise<string[]> {
    const found = this.#complaints.splice(0);
    for (const { view, frame } of this.#shown) {
      const overhang = await frame.evaluate(() => globalThis.gallery?.overhang() ?? 0);
      if (overhang > 0) found.push(`${view.name}: ${overhang} px too wide`);
      if (view.rules === undefined) continue;
      for (const violation of await runAxe(frame, view.rules)) {
        if (violation.impact !== "serious" && violation.impact !== "critical") continue;
        const [first, ...others] = violation.nodes.map(({ target }) => target.join(" "));
        const where = others.length === 0 ? first : `${first} and ${others.length} more`;
        found.push(`${view.name}: ${violation.help} (${violation.id}): ${where}`);
      }
    }
    return [...new Set(found)];
  }

  /**
   * Returns screenshots of the current story, keyed by name. Views with the same screenshot name appear side by side.
   */
  async screenshots(): Promise<ReadonlyMap<string, Uint8Array>> {
    const boxes = await this.#page.evaluate(
      sizeFrames,
      this.#shown.map(({ height }) => height),
    );
    const bottom = Math.max(...boxes.map(({ y, height }) => y + height));
    // Fit everything in the viewport so that lazily rendered content appears.
    await this.#page.setViewportSize({ width: WIDTH, height: bottom });
    const screenshots = new Map<string, Uint8Array>();
    for (const name of new Set(this.#shown.map(({ view }) => view.picture))) {
      if (name === undefined) continue;
      const inIt = boxes.filter((_, index) => this.#shown[index]?.view.picture === name);
      const { x, y } = inIt[0]!;
      const clip = {
        x,
        y,
        width: Math.max(...inIt.map((box) => box.x + box.width)) - x,
        height: Math.max(...inIt.map((box) => box.y + box.height)) - y,
      };
      screenshots.set(
        name,
        await this.#page.screenshot({ clip, animations: "disabled", timeout: LOAD_TIMEOUT_MS }),
      );
    }
    return screenshots;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#browser.close();
    this.#server.close();
  }
}

/** Returns only the violations, because copying axe's full report out of the page is slow. */
async function runAxe(frame: Frame, rules: NonNullable<View["rules"]>): Promise<Result[]> {
  if (!(await frame.evaluate(() => "axe" in globalThis))) await frame.evaluate(axe.source);
  const options: RunOptions = {
    iframes: false,
    resultTypes: ["violations"],
    ...(rules === "contrast" && { runOnly: ["color-contrast"] }),
    ...(rules === "structure" && { rules: { "color-contrast": { enabled: false } } }),
  };
  return frame.evaluate(`axe.run(document, ${JSON.stringify(options)}).then(({ violations }) => violations)`);
}
