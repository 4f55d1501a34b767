import { ApiError } from "./api";
import type { Auth } from "./http";
import { parseApiError } from "./parse-error";

/** Sends a form, telling how many bytes have gone out. Fails as `Api` does; when given up, with the signal's reason. */
export type Upload = <T>(
  path: string,
  form: FormData,
  onProgress: (bytes: number) => void,
  signal: AbortSignal,
) => Promise<T>;

/** Uploads use XMLHttpRequest, because `fetch` reports no upload progress. */
export function createUploader(auth: Auth): Upload {
  return async <T>(path: string, form: FormData, onProgress: (bytes: number) => void, signal: AbortSignal) => {
    await auth.ensureFresh();
    signal.throwIfAborted();
    return new Promise<T>((resolve, reject) => {
      const request = new XMLHttpRequest();
      const stop = () => request.abort();
      signal.addEventListener("abort", stop);
      request.onloadend = () => signal.removeEventListener("abort", stop);
      request.upload.onprogress = ({ loaded }) => onProgress(loaded);
      request.onload = () => {
        if (request.status < 300) {
          resolve(JSON.parse(request.responseText) as T);
          return;
        }
        if (request.status === 401) auth.invalidate();
        reject(parseApiError(request.status, request.responseText, request.getResponseHeader("Retry-After")));
      };
      request.onerror = () => reject(new ApiError(0, 0, "No answer came from the server."));
      request.onabort = () => reject(signal.reason);
      request.open("POST", `/api/v10${path}`);
      request.send(form);
    });
  };
}
