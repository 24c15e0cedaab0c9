import type { ReactNode } from "react";
import "./style.css";

export const metadata = { title: "Example shop" };

export default function Layout({ children }: { readonly children: ReactNode }) {
  return (
    <html lang="en">
      <body>
        <header>
          <a href="/">Example shop</a>
        </header>
        <main>{children}</main>
      </body>
    </html>
  );
}
