// Stands between the client and its socket.
import { Op } from "../../src/core/gateway/payloads";

/** The tab that others are compared with claims no parts, and so gets READY whole. */
const { isPlain } = JSON.parse(localStorage.getItem("flux.login") ?? "{}") as { isPlain?: boolean };
const { send } = WebSocket.prototype;
let current: WebSocket | undefined;
/** While the tab is away, this sends the RESUME that is held back. */
let resume: (() => void) | undefined;

WebSocket.prototype.send = function (frame: string) {
  current = this;
  const payload = JSON.parse(frame, (key, value) => (isPlain && key === "parts" ? undefined : value));
  const post = () => this.readyState === this.OPEN && send.call(this, JSON.stringify(payload));
  if (resume && payload.op === Op.resume) resume = post;
  else post();
};

/** Ends the session without the client knowing, as a night's sleep does. */
export function goAway(): void {
  resume = () => {};
  current?.close(1000);
}

export function comeBack(): void {
  resume?.();
  resume = undefined;
}
