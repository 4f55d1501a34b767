import { markFirstPaint } from "../src/core/page/first-paint";
import { client } from "../src/core/start";

// Tests of the machinery speak to it from the page: `page.evaluate("client.store.me.get()")`.
Object.assign(globalThis, { client });
// There is no screen to wait for.
markFirstPaint();
