import { greeting } from "./greeting.mjs";

export const handler = async (event) => `${greeting}, ${event.name ?? "world"}!`;
