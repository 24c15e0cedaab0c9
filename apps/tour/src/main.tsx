// The shared styles must precede the page's.
import "@mobilecoin-ts/ui";
import { render } from "preact";
import { TourPage } from "./page/tour-page.tsx";
import { Tour } from "./payment/tour.ts";

const place = document.getElementById("app");
if (place !== null) render(<TourPage tour={new Tour()} />, place);
