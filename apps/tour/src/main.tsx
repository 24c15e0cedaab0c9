// The shared styles must precede the page's.
import "@mobilecoin-ts/ui";
import { render } from "preact";
import { TourPage } from "./page/tour-page.tsx";
import { Tour } from "./payment/tour.ts";

// The shared router disables this for apps with several pages. Back from the explorer must return to the same step.
history.scrollRestoration = "auto";

const place = document.getElementById("app");
if (place !== null) render(<TourPage tour={new Tour()} />, place);
