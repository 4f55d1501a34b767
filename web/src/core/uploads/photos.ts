import { oneAtATime } from "../outbox/file-memory";

/** A photo of more bytes is encoded again, by the first step that reaches this size, or else by the last. */
const targetBytes = 500_000;
/** `side` limits the shorter side, so that a panorama or a long screenshot stays readable. */
const steps = [
  { side: 1536, quality: 0.8 },
  { side: 1280, quality: 0.72 },
  { side: 1080, quality: 0.68 },
  { side: 1080, quality: 0.5 },
];
const thumbnailSide = 320;
/** Decoding takes four bytes a pixel, and a page that runs out of memory would do so again at each start. */
const maxPixels = 70e6;

export interface Copies {
  /** Missing if the browser cannot decode the picture. */
  readonly thumbnail?: Blob;
  readonly smaller?: Blob;
}

const cache = new WeakMap<Blob, Promise<Copies>>();
let queue: Promise<unknown> = Promise.resolve();

/** Only cameras' formats shrink. The others may be animated, transparent, or screenshots that must stay sharp. */
export const mayShrink = ({ type, size }: Blob): boolean => /^image\/(jpeg|hei[cf])$/.test(type) && size > targetBytes;

/** Decodes each picture once. Pictures wait in a queue of their own, so that saving a draft waits for only one. */
export function copiesOf(picture: Blob): Promise<Copies> {
  let copies = cache.get(picture);
  if (!copies) {
    copies = queue.then(() => oneAtATime(() => makeCopies(picture))).catch(() => ({}));
    queue = copies;
    cache.set(picture, copies);
  }
  return copies;
}

/** Returns a smaller JPEG of a photo, and any other file as it is. */
export async function shrink(file: File): Promise<File> {
  const smaller = mayShrink(file) && (await copiesOf(file)).smaller;
  return smaller ? new File([smaller], file.name.replace(/\.hei[cf]$/i, ".jpg"), { type: "image/jpeg" }) : file;
}

async function makeCopies(picture: Blob): Promise<Copies> {
  // The start of a file usually has its size, and an image keeps its bytes until it is collected.
  const pixels = (await pixelsOf(picture.slice(0, 256 << 10, picture.type))) || (await pixelsOf(picture));
  if (!readsCanvas() || pixels > maxPixels) return {};
  const shrinks = mayShrink(picture) && (await isPhoto(picture));
  const bitmap = await createImageBitmap(picture);
  let canvas: HTMLCanvasElement;
  try {
    canvas = scaled(bitmap, (shrinks && steps[0]?.side) || thumbnailSide);
  } finally {
    bitmap.close();
  }
  try {
    let smaller: Blob | undefined;
    for (const { side, quality } of shrinks ? steps : []) {
      smaller = await encode(canvas, side, "image/jpeg", quality);
      if (smaller.size <= targetBytes) break;
    }
    const thumbnail = await encode(canvas, thumbnailSide, shrinks ? "image/jpeg" : "image/png");
    // A small saving is not worth the loss.
    return smaller && smaller.size < picture.size * 0.8 ? { thumbnail, smaller } : { thumbnail };
  } finally {
    canvas.width = 0;
  }
}

/** A file's type comes from its name, which may be wrong. */
async function isPhoto(file: Blob): Promise<boolean> {
  const start = String.fromCharCode(...new Uint8Array(await file.slice(0, 12).arrayBuffer()));
  return start.startsWith("\xff\xd8\xff") || /ftyp(hei[cx]|mif1)$/.test(start);
}

/** A browser that resists fingerprinting gives blank or random pixels instead of the drawn ones. */
function readsCanvas(): boolean {
  const context = document.createElement("canvas").getContext("2d");
  if (!context) return false;
  context.fillStyle = "#808080";
  context.fillRect(0, 0, 2, 2);
  return context.getImageData(0, 0, 2, 2).data.every((value, index) => index % 4 === 3 || Math.abs(value - 128) < 8);
}

/** An image that is never drawn is not decoded. */
async function pixelsOf(picture: Blob): Promise<number> {
  const image = new Image();
  const url = URL.createObjectURL(picture);
  await new Promise((done) => Object.assign(image, { onload: done, onerror: done, src: url }));
  URL.revokeObjectURL(url);
  return image.naturalWidth * image.naturalHeight;
}

function scaled(source: ImageBitmap | HTMLCanvasElement, side: number): HTMLCanvasElement {
  const share = Math.min(1, side / Math.min(source.width, source.height));
  const [width, height] = [Math.round(source.width * share), Math.round(source.height * share)];
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  const context = canvas.getContext("2d", { willReadFrequently: true });
  if (!context) throw new Error("The canvas is too large.");
  // Down to half the size, the plain filter skips no pixel and needs no copies.
  if (share < 0.5) context.imageSmoothingQuality = "high";
  context.drawImage(source, 0, 0, width, height);
  // Makes the browser draw now, so that the source's memory can go.
  context.getImageData(0, 0, 1, 1);
  return canvas;
}

async function encode(source: HTMLCanvasElement, side: number, type: string, quality?: number): Promise<Blob> {
  const canvas = Math.min(source.width, source.height) > side ? scaled(source, side) : source;
  const blob = await new Promise<Blob | null>((done) => canvas.toBlob(done, type, quality));
  // Frees its memory without waiting for the garbage collector.
  if (canvas !== source) canvas.width = 0;
  if (!blob) throw new Error("The picture cannot be encoded.");
  return blob;
}
