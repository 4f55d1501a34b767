/** Which part of a picture is taken: its middle, as shares of the picture, and how much it is enlarged (1: as large a part as fits). */
export interface Crop {
  readonly x: number;
  readonly y: number;
  readonly zoom: number;
}

export const fullCrop: Crop = { x: 0.5, y: 0.5, zoom: 1 };
const maxZoom = 8;

interface Size {
  readonly width: number;
  readonly height: number;
}

/** The part in pixels of the picture; `ratio` is its width by its height. It never leaves the picture. */
export function areaOf(crop: Crop, picture: Size, ratio: number): { left: number; top: number } & Size {
  const fit = Math.min(picture.width, picture.height * ratio);
  const width = fit / crop.zoom;
  const height = width / ratio;
  const within = (middle: number, length: number, all: number) => clamp(middle * all - length / 2, 0, all - length);
  return { left: within(crop.x, width, picture.width), top: within(crop.y, height, picture.height), width, height };
}

/** Moves the picture below the frame by shares of the frame's width and height. */
export function panCrop(crop: Crop, picture: Size, ratio: number, by: { x: number; y: number }): Crop {
  const area = areaOf(crop, picture, ratio);
  return clampCrop(
    { ...crop, x: crop.x - (by.x * area.width) / picture.width, y: crop.y - (by.y * area.height) / picture.height },
    picture,
    ratio,
  );
}

export function zoomCrop(crop: Crop, picture: Size, ratio: number, zoom: number): Crop {
  return clampCrop({ ...crop, zoom: clamp(zoom, 1, maxZoom) }, picture, ratio);
}

/** Recomputes the centre from the clamped area, so that panning back takes effect at once. */
function clampCrop(crop: Crop, picture: Size, ratio: number): Crop {
  const { left, top, width, height } = areaOf(crop, picture, ratio);
  return { x: (left + width / 2) / picture.width, y: (top + height / 2) / picture.height, zoom: crop.zoom };
}

function clamp(value: number, least: number, most: number): number {
  return Math.max(least, Math.min(most, value));
}
