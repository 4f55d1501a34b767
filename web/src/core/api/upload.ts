import { ApiError } from "./api";
import type { Access } from "./http";
import { refusal } from "./parse-error";

/** Sends a form, telling how many bytes have gone out. Fails as `Api` does; when given up, with the signal's reason. */
export type Upload = <T>(
  path: string,
  form: FormData,
  told: (bytes: number) => void,
  signal: AbortSignal,
) => Promise<T>;

/** Files by XMLHttpRequest: `fetch` does not tell how far it is. */
export function uploader(access: Access): Upload {
  return async <T>(path: string, form: FormData, told: (bytes: number) => void, signal: AbortSignal) => {
    await access.fresh();
    signal.throwIfAborted();
    return new Promise<T>((done, failed) => {
      const request = new XMLHttpRequest();
      const stop = () => request.abort();
      signal.addEventListener("abort", stop);
      request.onloadend = () => signal.removeEventListener("abort", stop);
      request.upload.onprogress = ({ loaded }) => told(loaded);
      request.onload = () => {
        if (request.status < 300) {
          done(JSON.parse(request.responseText) as T);
          return;
        }
        if (request.status === 401) access.refused();
        failed(refusal(request.status, request.responseText, request.getResponseHeader("Retry-After")));
      };
      request.onerror = () => failed(new ApiError(0, 0, "No answer came from the server."));
      request.onabort = () => failed(signal.reason);
      request.open("POST", `/api/v10${path}`);
      request.send(form);
    });
  };
}
