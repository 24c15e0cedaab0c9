import { render } from "preact";
import { App } from "./shell/app.tsx";

// Render in a separate task from module evaluation, so that the page can respond to input in between.
setTimeout(() => render(<App />, document.getElementById("app")!));
