// The published package inlines this library.
export { URL, URLSearchParams } from "whatwg-url-minimum";
