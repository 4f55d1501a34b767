/** How a picture lies in its view: how much larger than what fits, and by how many pixels moved from the middle. */
export interface Zoom {
  readonly scale: number;
  readonly x: number;
  readonly y: number;
}

export const noZoom: Zoom = { scale: 1, x: 0, y: 0 };
const maxScale = 8;

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Scales around a point, which is relative to the middle of the view. */
export function zoomAt(zoom: Zoom, factor: number, point: { x: number; y: number }, picture: Size, view: Size): Zoom {
  const scale = Math.min(maxScale, Math.max(1, zoom.scale * factor));
  const share = scale / zoom.scale;
  return clampZoom(
    { scale, x: point.x - (point.x - zoom.x) * share, y: point.y - (point.y - zoom.y) * share },
    picture,
    view,
  );
}

export function pan(zoom: Zoom, x: number, y: number, picture: Size, view: Size): Zoom {
  return clampZoom({ ...zoom, x: zoom.x + x, y: zoom.y + y }, picture, view);
}

/** Keeps the image's edges outside the view, and centres an image that fits. */
function clampZoom({ scale, x, y }: Zoom, picture: Size, view: Size): Zoom {
  const within = (value: number, length: number, room: number) => {
    const most = Math.max(0, (length * scale - room) / 2);
    return most > 0 ? Math.max(-most, Math.min(most, value)) : 0;
  };
  return { scale, x: within(x, picture.width, view.width), y: within(y, picture.height, view.height) };
}
